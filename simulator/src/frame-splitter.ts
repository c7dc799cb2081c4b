/** Returns a function that takes the chunks of a connection, and calls `take` with each frame. */
export function frameSplitter(
  take: (frame: Buffer) => void,
): (chunks: readonly Uint8Array[]) => void {
  let bytes = Buffer.alloc(0);
  return (chunks) => {
    bytes = Buffer.concat([bytes, ...chunks]);
    while (bytes.length >= 4 && bytes.length >= 4 + bytes.readInt32BE(0)) {
      const end = 4 + bytes.readInt32BE(0);
      take(bytes.subarray(4, end));
      bytes = bytes.subarray(end);
    }
  };
}
