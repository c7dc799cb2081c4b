import { createServer, type Server } from "node:http";
import { getRequestListener } from "@hono/node-server";
import { Kafka, type KafkaOptions } from "@naru/client";
import { ConfigError, type ConfigProblem } from "@naru/config";
import { messageOf, type TlsOptions } from "@naru/runtime";
import { listenHttp, type HttpListener } from "@naru/runtime/node";
import { registryApp } from "../rest/registry-app.ts";
import type { Authenticate } from "../rest/request-access.ts";
import { SchemaStore } from "../store/schema-store.ts";

const CONNECTIONS_MAX = 4_096;
/** Longer than the idle timeout of common clients and load balancers, so that they close first. */
const KEEP_ALIVE_MS = 125_000;

/** The options of the registry's HTTP server and of its connection to Kafka. */
export interface SchemaRegistryServerOptions extends Omit<
  KafkaOptions,
  "producer" | "consumer" | "spring" | "schemaRegistry"
> {
  /** Address to listen on. Default: `localhost`. */
  readonly host?: string | undefined;
  /** Port to listen on. Default: a free port. */
  readonly port?: number | undefined;
  /** Topic that stores the schemas. Created if missing. Default: `_schemas`. */
  readonly topic?: string | undefined;
  /** Certificate and key for HTTPS. The `ssl` option applies to the connection to Kafka. */
  readonly tls?: Pick<TlsOptions, "cert" | "key" | "pfx" | "passphrase"> | undefined;
  /**
   * Requires HTTP basic authentication. Called for every request. Returns `read`, `write`, a
   * function that authorizes each change to a subject, or undefined for wrong credentials.
   */
  readonly authenticate?: Authenticate | undefined;
  /** Allows a non-loopback `host` without `tls` or without `authenticate`. */
  readonly insecureListen?: boolean | undefined;
}

/** A running schema registry. */
export interface SchemaRegistryServer extends AsyncDisposable {
  /** Base URL, such as `http://localhost:8081`. */
  readonly url: string;
  /** Stops the server and closes its connections. */
  close(): Promise<void>;
}

/**
 * Starts a Confluent-compatible schema registry, and resolves when it has loaded all schemas.
 *
 * @example
 * ```ts
 * import { startSchemaRegistry } from "naru/schema-registry";
 *
 * const registry = await startSchemaRegistry({ bootstrapServers: "localhost:9092" });
 * console.log(registry.url);
 * ```
 */
export async function startSchemaRegistry(
  options: SchemaRegistryServerOptions = {},
): Promise<SchemaRegistryServer> {
  const {
    host = "localhost",
    port = 0,
    topic = "_schemas",
    tls,
    authenticate,
    insecureListen,
    ...clientOptions
  } = options;
  const problems = problemsOf({ ...options, host, port });
  if (problems.length > 0) throw new ConfigError(problems);
  const newServer = tls === undefined ? createServer : await httpsServerFactory(tls);

  const kafka = new Kafka({
    clientId: "naru-schema-registry",
    ...clientOptions,
    producer: undefined,
  });
  let store: SchemaStore | undefined;
  let listener: HttpListener | undefined;
  const close = async (): Promise<void> => {
    store?.close();
    void listener?.close();
    await kafka.close({ timeoutMs: 0 });
  };
  try {
    store = await SchemaStore.open(kafka, topic);
    const app = registryApp(kafka, store, { authenticate, insecureListen });
    const handle = getRequestListener(app.fetch, { overrideGlobalObjects: false });

    listener = await listenHttp({ host, port }, () => {
      const server = newServer();
      server.maxConnections = CONNECTIONS_MAX;
      server.keepAliveTimeout = KEEP_ALIVE_MS;
      return server.on("request", (request, response) => void handle(request, response));
    }).catch((cause: NodeJS.ErrnoException) => {
      throw listenError(addressOf(host, port), cause);
    });

    const url = `${tls === undefined ? "http" : "https"}://${addressOf(host, listener.port)}`;
    return { url, close, [Symbol.asyncDispose]: close };
  } catch (error) {
    await close();
    throw error;
  }
}

function problemsOf(
  options: SchemaRegistryServerOptions & { host: string; port: number },
): ConfigProblem[] {
  const { host, port, tls, authenticate, insecureListen } = options;
  const problems: ConfigProblem[] = [];
  if (!Number.isInteger(port) || port < 0 || port > 65_535)
    problems.push({
      key: "port",
      problem: `The port is ${port}, expected an integer from 0 to 65535.`,
    });
  if (!/^(localhost|::1|127(\.\d+){3})$/.test(host) && !(tls && authenticate) && !insecureListen) {
    const problem =
      `The host '${host}' is reachable from other machines. Enable both TLS and authentication, ` +
      "or set insecureListen (--insecure-listen).";
    problems.push({ key: "host", problem });
  }
  return problems;
}

/** Validates the certificate and key, and returns a function that creates servers with them. */
async function httpsServerFactory(
  tls: NonNullable<SchemaRegistryServerOptions["tls"]>,
): Promise<() => Server> {
  const https = await import("node:https");
  const [cert, key, pfx] = [tls.cert, tls.key, tls.pfx].map((part) => part && Buffer.from(part));
  try {
    if (!pfx && !(cert && key)) throw new Error("both are required");
    const create = (): Server => https.createServer({ cert, key, pfx, passphrase: tls.passphrase });
    create();
    return create;
  } catch (error) {
    throw new ConfigError([
      { key: "tls", problem: `The TLS certificate and key cannot be loaded: ${messageOf(error)}.` },
    ]);
  }
}

function addressOf(host: string, port: number): string {
  return `${host.includes(":") ? `[${host}]` : host || "localhost"}:${port}`;
}

function listenError(address: string, cause: NodeJS.ErrnoException): Error {
  const reason = cause.code === "EADDRINUSE" ? "the port is already in use" : cause.message;
  const message = `The schema registry cannot listen on ${address}: ${reason}.`;
  return Object.assign(new Error(message, { cause }), { code: cause.code });
}
