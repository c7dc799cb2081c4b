import { constants, X509Certificate } from "node:crypto";
import net from "node:net";
import tls from "node:tls";
import { deferred, type Deferred } from "../deferred.ts";
import { NetworkError } from "../network.ts";
import type { TlsServer, TlsServerOptions } from "../tls-server.ts";

/** A connection after its handshake. */
export interface SecuredSocket {
  readonly socket: tls.TLSSocket;
  readonly certificate: Uint8Array | undefined;
}

const CHAIN_LENGTH_MAX = 10;

/** Node's TLS server without a port: it is handed sockets that were accepted and counted before. */
export class NodeTlsServer implements TlsServer {
  readonly subject: string;
  readonly alternativeNames: readonly string[];
  readonly validFromMs: number;
  readonly validToMs: number;
  readonly #options: TlsServerOptions;
  readonly #authorities: readonly X509Certificate[];
  readonly #server: tls.Server;
  readonly #handshakes = new WeakMap<net.Socket, Deferred<SecuredSocket>>();

  constructor(options: TlsServerOptions) {
    this.#options = options;
    const { clientAuth } = options;
    const pems =
      options.ca?.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
    this.#authorities = pems.map((pem) => new X509Certificate(pem));
    if (clientAuth !== "none" && pems.length === 0)
      throw new Error("the trust store has no certificate");
    const given = {
      ...(options as tls.SecureContextOptions),
      // An empty list, too, keeps Node from loading the well-known authorities.
      ca: [...pems],
      honorCipherOrder: true,
      // Without tickets no session is resumed, so each connection's certificate is verified anew.
      secureOptions: constants.SSL_OP_NO_RENEGOTIATION | constants.SSL_OP_NO_TICKET,
    };
    // As in Java, any certificate of the trust store ends a chain, a root or not.
    const context = tls.createSecureContext({
      ...given,
      allowPartialTrustChain: true,
      sessionIdContext: "naru",
    });
    const own = ownCertificate(context);
    this.subject = own.subject;
    this.alternativeNames = own.subjectAltName?.split(", ") ?? [];
    this.validFromMs = own.validFromDate.getTime();
    this.validToMs = own.validToDate.getTime();
    this.#server = tls.createServer({
      ...given,
      requestCert: clientAuth !== "none",
      rejectUnauthorized: clientAuth === "required",
    });
    // `tls.Server` drops allowPartialTrustChain. Without this private field chains need their root.
    Object.assign(this.#server, { _sharedCreds: context });
    this.#server.on("secureConnection", (socket) => this.#secured(socket));
    this.#server.on("tlsClientError", (error, socket) => this.#failed(socket, error));
  }

  /** Rejects with a `NetworkError`: of code "TLS", unless the client just went away. */
  accept(plain: net.Socket): Promise<SecuredSocket> {
    const handshake = deferred<SecuredSocket>();
    this.#handshakes.set(plain, handshake);
    this.#server.emit("connection", plain);
    return handshake.promise;
  }

  #secured(socket: tls.TLSSocket): void {
    socket.on("error", () => socket.destroy());
    const peer = socket.getPeerX509Certificate();
    const isAccepted =
      peer === undefined
        ? this.#options.clientAuth !== "required"
        : socket.authorized && this.#isTrusted(peer);
    if (isAccepted) this.#handshakeOf(socket)?.resolve({ socket, certificate: peer?.raw });
    else this.#failed(socket, new Error("the client's certificate is not trusted"));
  }

  /** Node also trusts the authorities inside a PKCS#12 key store, which Java does not. */
  #isTrusted(peer: X509Certificate): boolean {
    if (this.#options.pfx === undefined) return true;
    let link = peer;
    for (let length = 0; length < CHAIN_LENGTH_MAX; length += 1) {
      if (this.#isVouchedFor(link)) return true;
      const issuer = link.issuerCertificate;
      if (issuer === undefined || !isIssuedBy(link, issuer)) return false;
      link = issuer;
    }
    return false;
  }

  #isVouchedFor(certificate: X509Certificate): boolean {
    return this.#authorities.some(
      (trusted) => trusted.raw.equals(certificate.raw) || isIssuedBy(certificate, trusted),
    );
  }

  #failed(socket: tls.TLSSocket, cause: Error & { code?: string; reason?: string }): void {
    const untrusted: unknown = socket.authorizationError;
    const isUntrusted = typeof untrusted === "string";
    const message = isUntrusted
      ? `the client's certificate is not trusted: ${untrusted}`
      : (cause.reason ?? cause.message);
    const code = !isUntrusted && cause.code === "ECONNRESET" ? "ECONNRESET" : "TLS";
    this.#handshakeOf(socket)?.reject(new NetworkError(message, { code, cause }));
    socket.destroy();
  }

  /** `_parent` is private to Node. Without it no handshake would end, and nobody be let in. */
  #handshakeOf(socket: tls.TLSSocket): Deferred<SecuredSocket> | undefined {
    return this.#handshakes.get((socket as unknown as { _parent: net.Socket })._parent);
  }
}

function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return issuer.ca && certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

/** Only a socket tells which certificate a context has, whatever store it came from. */
function ownCertificate(secureContext: tls.SecureContext): X509Certificate {
  const probe = new tls.TLSSocket(new net.Socket(), { secureContext, isServer: true });
  const certificate = probe.getX509Certificate();
  probe.destroy();
  if (certificate === undefined) throw new Error("the key store has no certificate for its key");
  return certificate;
}
