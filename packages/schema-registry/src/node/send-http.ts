import { once } from "node:events";
import * as http from "node:http";
import * as https from "node:https";
import type { Socket } from "node:net";
import * as tls from "node:tls";
import type { TlsOptions } from "@naru/runtime";
import { nodeTlsOptions } from "@naru/runtime/node";

const RESPONSE_BYTES_MAX = 32 * 1_048_576;

export interface HttpRequest {
  readonly method: string;
  /** The protocol, host and port. */
  readonly url: URL;
  /** Sent unchanged, because URL normalization would drop a subject that is named `..`. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | undefined;
  readonly ssl: TlsOptions;
  readonly proxy: { readonly host: string; readonly port: number } | undefined;
  readonly signal: AbortSignal;
}

export interface HttpResponse {
  readonly status: number;
  readonly text: string;
  /** The delay that a valid `Retry-After` header requests. */
  readonly retryAfterMs?: number | undefined;
}

/** Sends one request and follows no redirect. Unlike `fetch`, it supports a CA and a proxy. */
export async function sendHttp(request: HttpRequest): Promise<HttpResponse> {
  const outgoing = await open(request);
  const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
    outgoing.on("response", resolve).on("error", reject).end(request.body);
  });
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    sizeBytes += chunk.length;
    if (sizeBytes > RESPONSE_BYTES_MAX)
      throw new Error(`the response is larger than ${RESPONSE_BYTES_MAX} bytes`);
    chunks.push(chunk);
  }
  return {
    status: response.statusCode!,
    text: Buffer.concat(chunks).toString(),
    retryAfterMs: retryAfterMs(response.headers),
  };
}

/* oxlint-disable no-restricted-globals -- an HTTP date refers to the real clock */
/** A date is compared with the server's own time, because the clocks may differ. */
function retryAfterMs({
  "retry-after": retryAfter = "",
  date = "",
}: http.IncomingHttpHeaders): number | undefined {
  const delayMs = /^[\d.]+$/.test(retryAfter)
    ? 1_000 * Number(retryAfter)
    : Date.parse(retryAfter) - (Date.parse(date) || Date.now());
  return delayMs > 0 ? delayMs : undefined;
}
/* oxlint-enable no-restricted-globals */

/** Requests are rare, so each has its own connection and the client never needs closing. */
async function open(request: HttpRequest): Promise<http.ClientRequest> {
  const { method, url, path, proxy, signal } = request;
  const options = { method, path, signal, headers: { host: url.host, ...request.headers } };
  if (url.protocol === "http:") {
    return proxy === undefined
      ? http.request(url, { ...options, agent: false })
      : http.request({ ...options, ...proxy, path: url.origin + path, agent: false });
  }
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const port = Number(url.port || 443);
  const tlsOptions = { host, port, ...nodeTlsOptions(request.ssl, host) };
  const socket = proxy && (await tunnel(request, `${url.hostname}:${port}`));
  const createConnection = (): Socket => tls.connect({ ...tlsOptions, socket });
  return https.request(url, { ...options, createConnection });
}

async function tunnel({ proxy, signal }: HttpRequest, target: string): Promise<Socket> {
  const options = { ...proxy, method: "CONNECT", path: target, headers: { host: target } };
  const connectRequest = http.request({ ...options, signal, agent: false }).end();
  const [response, socket] = (await once(connectRequest, "connect")) as [
    http.IncomingMessage,
    Socket,
  ];
  if (response.statusCode === 200) return socket;
  socket.destroy();
  throw new Error(`the proxy returned status ${response.statusCode}`);
}
