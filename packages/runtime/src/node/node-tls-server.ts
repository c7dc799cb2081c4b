import { constants, createPrivateKey, X509Certificate } from "node:crypto";
import type * as net from "node:net";
import type * as tls from "node:tls";
import { deferred } from "../deferred.ts";
import { NetworkError } from "../network.ts";
import type { TlsServer, TlsServerOptions } from "../tls-server.ts";
import { nodeTls } from "./late-modules.ts";
import { withPemKeyStore } from "./pkcs12.ts";
import { RealDate } from "./real-time.ts";

/** A connection after its handshake. */
export interface SecuredSocket {
  readonly socket: tls.TLSSocket;
  readonly certificate: Uint8Array | undefined;
}

/** What `tls.Server` uses of a socket. If Node takes one away, every handshake fails. */
interface PrivateParts {
  readonly _handle: { verifyError(): { readonly code: string } | null };
  _releaseControl(): void;
}

/**
 * The server's side of TLS, for sockets that were accepted and counted before. `tls.Server` does
 * not do: it drops allowPartialTrustChain, and the chain that a client has sent.
 */
export class NodeTlsServer implements TlsServer {
  readonly subject: string;
  readonly alternativeNames: readonly string[];
  readonly validFromMs: number;
  readonly validToMs: number;
  readonly #options: TlsServerOptions;
  readonly #authorities: readonly X509Certificate[];
  readonly #chain: readonly X509Certificate[];
  #context: tls.SecureContext | undefined;

  constructor(given: TlsServerOptions) {
    const options = withPemKeyStore(given);
    this.#options = options;
    const { clientAuth } = options;
    this.#authorities = certificatesIn(options.ca ?? "");
    if (clientAuth !== "none" && this.#authorities.length === 0)
      throw new Error("the truststore has no certificate");
    // Any authority in a context makes Node parse all well-known ones, which takes 15 ms. So the
    // key is checked without them, and a listener that needs them waits for its first client.
    const context = contextOf(options, []);
    if (clientAuth === "none") this.#context = context;
    this.#chain = ownChain(options);
    const [own] = this.#chain;
    if (own === undefined) throw new Error("the keystore has no certificate for its key");
    this.subject = own.subject;
    this.alternativeNames = own.subjectAltName?.split(", ") ?? [];
    this.validFromMs = RealDate.parse(own.validFrom);
    this.validToMs = RealDate.parse(own.validTo);
  }

  trustsItself(): boolean {
    return this.#isTrusted(this.#chain);
  }

  /** Rejects with a `NetworkError`: of code "TLS", unless the client just went away. */
  async accept(plain: net.Socket): Promise<SecuredSocket> {
    const { clientAuth } = this.#options;
    this.#context ??= contextOf(this.#options, this.#authorities);
    const socket = new (nodeTls().TLSSocket)(plain, {
      isServer: true,
      secureContext: this.#context,
      requestCert: clientAuth !== "none",
      rejectUnauthorized: clientAuth === "required",
    }) as tls.TLSSocket & PrivateParts;
    const handshake = deferred<void>();
    socket.once("secure", handshake.resolve);
    socket.once("close", () =>
      handshake.reject(new NetworkError("the client has left", { code: "ECONNRESET" })),
    );
    socket.on("error", (cause: Error & { code?: string; reason?: string }) => {
      const code = cause.code === "ECONNRESET" ? cause.code : "TLS";
      const isPlain = cause.code === "ERR_SSL_WRONG_VERSION_NUMBER";
      const reason = isPlain ? "the client does not speak TLS" : (cause.reason ?? cause.message);
      handshake.reject(new NetworkError(reason, { code, cause }));
      socket.destroy();
    });
    // Without it errors after the handshake would be dropped.
    socket._releaseControl();
    await handshake.promise;
    return { socket, certificate: clientAuth === "none" ? undefined : this.#verified(socket) };
  }

  #verified(socket: tls.TLSSocket & PrivateParts): Uint8Array | undefined {
    if (socket.destroyed) throw new NetworkError("the client has left", { code: "ECONNRESET" });
    const peer = socket.getPeerCertificate();
    // An empty object when the client has shown none.
    const isShown = Object.hasOwn(peer, "raw");
    if (!isShown && this.#options.clientAuth === "requested") return undefined;
    const fault = socket._handle.verifyError();
    if (isShown && fault === null) return peer.raw;
    const reason = fault?.code ?? "it sent none";
    throw new NetworkError(`the client's certificate is not trusted: ${reason}`, { code: "TLS" });
  }

  /** Whether signatures lead from the first certificate of a chain to the trust store. */
  #isTrusted([certificate, ...issuers]: readonly X509Certificate[]): boolean {
    if (certificate === undefined) return false;
    if (this.#isVouchedFor(certificate)) return true;
    const [issuer] = issuers;
    return issuer !== undefined && isIssuedBy(certificate, issuer) && this.#isTrusted(issuers);
  }

  #isVouchedFor(certificate: X509Certificate): boolean {
    return this.#authorities.some(
      (trusted) => trusted.raw.equals(certificate.raw) || isIssuedBy(certificate, trusted),
    );
  }
}

function contextOf(
  options: TlsServerOptions,
  authorities: readonly X509Certificate[],
): tls.SecureContext {
  return nodeTls().createSecureContext({
    ...(options as tls.SecureContextOptions),
    // An empty list, too, keeps Node from trusting the well-known authorities.
    ca: authorities.map(String),
    // Without parameters OpenSSL passes over the DHE suites that an operator has named.
    ...(options.ciphers === undefined ? {} : { dhparam: "auto" }),
    honorCipherOrder: true,
    // Without tickets no session is resumed, so each connection's certificate is verified anew.
    secureOptions: constants.SSL_OP_NO_RENEGOTIATION | constants.SSL_OP_NO_TICKET,
    // As in Java, any certificate of the trust store ends a chain, a root or not.
    allowPartialTrustChain: authorities.length > 0,
    sessionIdContext: "naru",
  });
}

function certificatesIn(text: string): X509Certificate[] {
  const pems = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return pems.map((pem) => new X509Certificate(pem));
}

function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return issuer.ca && certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

/** The key's certificate and its issuers. */
function ownChain({ cert, key = "", passphrase = "" }: TlsServerOptions): X509Certificate[] {
  if (cert === undefined) return [];
  const chain = certificatesIn(Buffer.from(cert).toString());
  // OpenSSL accepts a key of another algorithm than the certificate's without an error.
  const isPair = chain[0]?.checkPrivateKey(createPrivateKey({ key: Buffer.from(key), passphrase }));
  return isPair === true ? chain : [];
}
