import { constants, X509Certificate } from "node:crypto";
import net from "node:net";
import type * as tls from "node:tls";
import { deferred } from "../deferred.ts";
import { NetworkError } from "../network.ts";
import type { TlsServer, TlsServerOptions } from "../tls-server.ts";
import { nodeTls } from "./node-tls.ts";

/** A connection after its handshake. */
export interface SecuredSocket {
  readonly socket: tls.TLSSocket;
  readonly certificate: Uint8Array | undefined;
}

const CHAIN_LENGTH_MAX = 10;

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
  readonly #context: tls.SecureContext;

  constructor(options: TlsServerOptions) {
    this.#options = options;
    const { clientAuth } = options;
    const pems =
      options.ca?.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
    this.#authorities = pems.map((pem) => new X509Certificate(pem));
    if (clientAuth !== "none" && pems.length === 0)
      throw new Error("the trust store has no certificate");
    this.#context = nodeTls().createSecureContext({
      ...(options as tls.SecureContextOptions),
      // An empty list, too, keeps Node from loading the well-known authorities.
      ca: [...pems],
      honorCipherOrder: true,
      // Without tickets no session is resumed, so each connection's certificate is verified anew.
      secureOptions: constants.SSL_OP_NO_RENEGOTIATION | constants.SSL_OP_NO_TICKET,
      // As in Java, any certificate of the trust store ends a chain, a root or not.
      allowPartialTrustChain: true,
      sessionIdContext: "naru",
    });
    const own = ownCertificate(this.#context);
    this.subject = own.subject;
    this.alternativeNames = own.subjectAltName?.split(", ") ?? [];
    this.validFromMs = own.validFromDate.getTime();
    this.validToMs = own.validToDate.getTime();
  }

  /** Rejects with a `NetworkError`: of code "TLS", unless the client just went away. */
  async accept(plain: net.Socket): Promise<SecuredSocket> {
    const { clientAuth } = this.#options;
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
    const peer = socket.getPeerCertificate(true);
    // An empty object when the client has shown none.
    const isShown = Object.hasOwn(peer, "raw");
    if (!isShown && this.#options.clientAuth === "requested") return undefined;
    const fault = socket._handle.verifyError();
    if (isShown && fault === null && this.#isTrusted(peer)) return peer.raw;
    const reason = fault?.code ?? "its authority is not in the trust store";
    throw new NetworkError(`the client's certificate is not trusted: ${reason}`, { code: "TLS" });
  }

  /** Node also trusts the authorities inside a PKCS#12 key store, which Java does not. */
  #isTrusted(peer: tls.DetailedPeerCertificate): boolean {
    if (this.#options.pfx === undefined) return true;
    let link = peer;
    for (let length = 0; length < CHAIN_LENGTH_MAX; length += 1) {
      const certificate = new X509Certificate(link.raw);
      if (this.#isVouchedFor(certificate)) return true;
      const issuer = link.issuerCertificate as tls.DetailedPeerCertificate | undefined;
      if (issuer === undefined || !isIssuedBy(certificate, new X509Certificate(issuer.raw)))
        return false;
      link = issuer;
    }
    return false;
  }

  #isVouchedFor(certificate: X509Certificate): boolean {
    return this.#authorities.some(
      (trusted) => trusted.raw.equals(certificate.raw) || isIssuedBy(certificate, trusted),
    );
  }
}

function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return issuer.ca && certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

/** Only a socket tells which certificate a context has, whatever store it came from. */
function ownCertificate(secureContext: tls.SecureContext): X509Certificate {
  const probe = new (nodeTls().TLSSocket)(new net.Socket(), { secureContext, isServer: true });
  const certificate = probe.getX509Certificate();
  probe.destroy();
  if (certificate === undefined) throw new Error("the key store has no certificate for its key");
  return certificate;
}
