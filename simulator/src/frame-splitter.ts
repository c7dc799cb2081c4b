/**
 * Returns a function that takes the chunks of a connection, and calls `onFrame` with each frame.
 */
export function frameSplitter(
  onFrame: (frame: Buffer) => void,
): (chunks: readonly Uint8Array[]) => void {
  let bytes = Buffer.alloc(0);
  return (chunks) => {
    bytes = Buffer.concat([bytes, ...chunks]);
    while (bytes.length >= 4 && bytes.length >= 4 + bytes.readInt32BE(0)) {
      const end = 4 + bytes.readInt32BE(0);
      onFrame(bytes.subarray(4, end));
      bytes = bytes.subarray(end);
    }
  };
}
