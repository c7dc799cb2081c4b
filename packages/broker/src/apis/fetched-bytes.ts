/** Returns the size in bytes of the records field of a Fetch response. */
export function bytesOf(records: Uint8Array | readonly Uint8Array[] | null | undefined): number {
  if (records === null || records === undefined) return 0;
  if (ArrayBuffer.isView(records)) return records.length;
  let bytes = 0;
  for (const chunk of records) bytes += chunk.length;
  return bytes;
}
