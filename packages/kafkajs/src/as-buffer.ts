/** The same memory as a Buffer, which KafkaJS's interface has everywhere. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
