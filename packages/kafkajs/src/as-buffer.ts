/** Wraps bytes in a Buffer without copying, because KafkaJS's API uses Buffers throughout. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
