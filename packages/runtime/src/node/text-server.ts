import type { IncomingMessage, ServerResponse } from "node:http";
import { listenHttp } from "./http-listener.ts";
import { realMonotonicMs, setImmediate } from "./real-time.ts";

/** An HTTP request to a `TextServer`. */
export interface TextRequest {
  readonly path: string;
  readonly query: URLSearchParams;
  /** The Host header without its port. */
  readonly hostName: string;
}

/** The response of a `TextServer`. */
export interface TextResponse {
  readonly status: number;
  readonly contentType?: string;
  /** Read lazily. The server may yield to the event loop after any chunk. */
  readonly chunks: Iterable<string>;
}

/** The address and handlers of a `TextServer`. */
export interface TextServerOptions {
  /** Empty for all interfaces. */
  readonly host: string;
  readonly port: number;
  readonly respond: (request: TextRequest) => TextResponse;
  readonly onError: (error: unknown) => void;
}

/** A minimal HTTP server for text responses, such as metrics. */
export interface TextServer {
  readonly port: number;
  /** Closes the listener and all connections. */
  close(): Promise<void>;
}

/** Limited, because connections share the process's file descriptors with the logs. */
const CONNECTIONS_MAX = 64;
const IDLE_TIMEOUT_MS = 10_000;
const SLICE_MS = 1;

/** Starts an HTTP server that responds to GET and HEAD with streamed text. */
export async function serveText(options: TextServerOptions): Promise<TextServer> {
  // Loaded lazily, because an import would slow down every startup.
  const { createServer } = process.getBuiltinModule("node:http");
  return listenHttp(options, () => {
    const server = createServer({ requestTimeout: IDLE_TIMEOUT_MS }, (request, response) => {
      send(request, response, options).catch((error: unknown) => {
        options.onError(error);
        response.destroy();
      });
    });
    server.maxConnections = CONNECTIONS_MAX;
    server.timeout = IDLE_TIMEOUT_MS;
    return server.once("listening", () => server.on("error", options.onError));
  });
}

async function send(
  { method, url = "", headers }: IncomingMessage,
  response: ServerResponse,
  { respond }: TextServerOptions,
): Promise<void> {
  if (method !== "GET" && method !== "HEAD") {
    response.writeHead(405, { allow: "GET, HEAD" }).end();
    return;
  }

  const [path = "", query] = url.split("?");
  const hostName = (headers.host ?? "").replace(/:\d+$/, "");
  const { status, contentType, chunks } = respond({
    path,
    query: new URLSearchParams(query),
    hostName,
  });
  response.writeHead(status, {
    "content-type": contentType ?? "text/plain; charset=utf-8",
    "x-content-type-options": "nosniff",
  });

  let text = "";
  let sliceEndMs = realMonotonicMs() + SLICE_MS;
  for (const chunk of method === "GET" ? chunks : []) {
    text += chunk;
    if (realMonotonicMs() < sliceEndMs) continue;

    if (!response.write(text)) await untilDrained(response);
    await new Promise<void>((resolve) => setImmediate(resolve));
    if (response.destroyed) return;
    text = "";
    sliceEndMs = realMonotonicMs() + SLICE_MS;
  }

  response.end(text);
}

function untilDrained(response: ServerResponse): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      response.off("drain", done).off("close", done);
      resolve();
    };
    response.on("drain", done).on("close", done);
  });
}
