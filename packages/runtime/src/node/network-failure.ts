import { NetworkError } from "../network.ts";
import { osCodeOf } from "./node-disk-error.ts";

const NOT_TLS = /WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/;
const PEER_CLOSED = /^(ECONNRESET|EPIPE)$/;

/**
 * The TLS failures that prove a wrong certificate or configuration, with an explanation where
 * Node's message is unclear. Others, such as a corrupt record or an internal error, are transient.
 */
const permanentFailures: readonly (readonly [codes: RegExp, reason?: string])[] = [
  [NOT_TLS, "there is no TLS on that port"],
  [
    /SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)/,
    "its certificate is signed by an untrusted certificate authority",
  ],
  [
    /ALERT_(CERTIFICATE|BAD_CERTIFICATE|UNKNOWN_CA|HANDSHAKE_FAILURE)/,
    "it requires a trusted client certificate",
  ],
  [/CERT|CRL|^UNABLE_TO_|^INVALID_(CA|PURPOSE)$|^PATH_LENGTH|^HOSTNAME_MISMATCH$|^UNSPECIFIED$/],
  [/ALERT_(PROTOCOL_VERSION|INSUFFICIENT_SECURITY|ACCESS_DENIED)|KEY_TOO_SMALL/],
  [/UNSUPPORTED_PROTOCOL|NO_PROTOCOLS_AVAILABLE|NO_CIPHERS?_|LEGACY_RENEGOTIATION/],
];

/** A plaintext Kafka listener closes the connection at this point, but so can a proxy. */
export const INCOMPLETE_HANDSHAKE =
  "The connection was accepted, but the TLS handshake did not complete. " +
  "If this listener does not use TLS, remove the ssl option or change security.protocol.";

interface FailureContext {
  readonly isEstablished?: boolean;
  /** Whether the peer has accepted the connection, and the TLS handshake is in progress. */
  readonly isInHandshake?: boolean;
}

/** Converts a socket error. Its code is "TLS" only if a retry cannot succeed. */
export function toNetworkError(
  operation: string,
  cause: Error,
  { isEstablished, isInHandshake }: FailureContext = {},
): NetworkError {
  const osCode = osCodeOf(cause) ?? "OTHER";
  // When a write fails, OpenSSL's reason is only in the message.
  const code = osCode === "EPROTO" ? cause.message.toUpperCase().replaceAll(" ", "_") : osCode;
  const permanent = permanentFailures.find(([codes]) => codes.test(code));
  // After the handshake, bytes that are not TLS were corrupted in transit.
  if (permanent === undefined || (isEstablished && NOT_TLS.test(code))) {
    // Node's error has no message if all addresses of a host name have failed.
    const message = `${operation}: ${cause.message.trim() || osCode}.`;
    const isInterrupted = isInHandshake && PEER_CLOSED.test(osCode);
    const hint = isInterrupted ? ` ${INCOMPLETE_HANDSHAKE}` : "";
    return new NetworkError(message + hint, { code: osCode, cause });
  }

  const [, reason] = permanent;
  const message = reason === undefined ? cause.message.trim() : `${reason} (${osCode})`;
  return new NetworkError(`${operation}: ${message}.`, { code: "TLS", cause });
}
