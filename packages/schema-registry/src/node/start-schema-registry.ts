import { hash, timingSafeEqual } from "node:crypto";
import { createServer, type Server } from "node:http";
import { getRequestListener } from "@hono/node-server";
import { Kafka, type KafkaOptions } from "@naru/client";
import { clusterBehind } from "@naru/client/tools";
import { ConfigError, type ConfigProblem } from "@naru/config";
import { messageOf, type TlsOptions } from "@naru/runtime";
import { listenHttp, type HttpListener } from "@naru/runtime/node";
import { registryApp } from "../rest/registry-app.ts";
import type { AccessOptions, Authenticate } from "../rest/request-access.ts";
import { SchemaStore } from "../store/schema-store.ts";

/** Authentication attempts are not rate limited, so a token must be too long to guess. */
const TOKEN_FORMAT = /^[!-~]{16,}$/;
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
  /**
   * Requires authentication, and grants write access to clients that send this token. It is a
   * bearer token, or the basic authentication password of any user name. At least 16 characters.
   */
  readonly token?: string | undefined;
  /**
   * Allows a non-loopback `host` without `tls` or without authentication, and Kafka credentials
   * without authentication.
   */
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
 * Starts a Confluent-compatible schema registry, and resolves when it has loaded all schemas. Kafka
 * credentials require `authenticate`, `token` or `insecureListen`.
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
    token,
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
    if (!authenticate && !token && !insecureListen) checkNoCredentials(kafka);

    store = await SchemaStore.open(kafka, topic);
    const app = registryApp(kafka, store, {
      authenticate,
      isToken: tokenCheck(token),
      insecureListen,
    });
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
  const { host, port, tls, authenticate, token, insecureListen } = options;
  const problems: ConfigProblem[] = [];
  if (!Number.isInteger(port) || port < 0 || port > 65_535)
    problems.push({
      key: "port",
      problem: `The port is ${port}, expected an integer from 0 to 65535.`,
    });
  if (token !== undefined && !TOKEN_FORMAT.test(token)) {
    const problem =
      "The token is too short or contains whitespace, expected 16 or more ASCII characters. " +
      "Generate one with 'openssl rand -hex 16'.";
    problems.push({ key: "token", problem });
  }

  const isProtected = tls && (authenticate ?? token);
  if (!/^(localhost|::1|127(\.\d+){3})$/.test(host) && !isProtected && !insecureListen) {
    const problem =
      `The host '${host}' is reachable from other machines. Enable both TLS and authentication, ` +
      "or set insecureListen (--insecure-listen).";
    problems.push({ key: "host", problem });
  }
  return problems;
}

function checkNoCredentials(kafka: Kafka): void {
  if (!clusterBehind(kafka).hasCredentials) return;
  const problem =
    "The registry has Kafka credentials, which every user of this machine could use through it. " +
    "Create a token with '(umask 077; openssl rand -hex 16 > token.txt)', and add --token-file " +
    "token.txt (in code: token or authenticate).";
  throw new ConfigError([{ key: "token", problem }]);
}

/** Returns a function that compares a value with the token in constant time. */
function tokenCheck(token: string | undefined): AccessOptions["isToken"] {
  if (token === undefined) return undefined;
  const digest = hash("sha256", token, "buffer");
  return (candidate) => timingSafeEqual(hash("sha256", candidate, "buffer"), digest);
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
