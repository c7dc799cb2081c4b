/** The size of Apache Kafka's shortest request header: API key, version and correlation id. */
export const SHORTEST_FRAME_BYTES = 8;

/**
 * Returns the reason to reject a frame of this size, or undefined to accept it. The size is the
 * first four bytes of a frame, so it also reveals clients that use another protocol.
 */
export function frameSizeError(
  size: number,
  requestMaxBytes: number,
  key = "socket.request.max.bytes",
): string | undefined {
  if (size < 0)
    return `announced a frame of ${size} bytes, expected 8 or more${guessProtocol(size)}`;
  if (size > requestMaxBytes) {
    const hint = guessProtocol(size);
    return `announced a frame of ${size} bytes, the limit is ${requestMaxBytes} (${key})${hint}`;
  }
  if (size < SHORTEST_FRAME_BYTES) return `announced a frame of ${size} bytes, expected 8 or more`;
  return undefined;
}

/** The first four bytes of other protocols, which are often sent to this port by mistake. */
const protocolPrefixes: readonly [prefix: string, meaning: string][] = [
  ["GET ", "an HTTP request"],
  ["POST", "an HTTP request"],
  ["HEAD", "an HTTP request"],
  ["PUT ", "an HTTP request"],
  ["OPTI", "an HTTP request"],
  ["DELE", "an HTTP request"],
  ["PRI ", "an HTTP/2 request"],
  ["SSH-", "an SSH client"],
  ["PROX", "a PROXY protocol header, which this listener does not support"],
  ["\r\n\r\n", "a PROXY protocol header, which this listener does not support"],
];

function guessProtocol(size: number): string {
  const bytes = [size >>> 24, (size >>> 16) & 0xff, (size >>> 8) & 0xff, size & 0xff];
  // A TLS record: handshake (22), version 3.x.
  if (bytes[0] === 22 && bytes[1] === 3) {
    return "; it looks like a TLS hello, and this listener is PLAINTEXT (security.protocol of the client)";
  }
  const text = String.fromCharCode(...bytes);
  const known = protocolPrefixes.find(([prefix]) => prefix === text);
  return known === undefined ? "" : `; it looks like ${known[1]}`;
}
