import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { getRequestListener } from "@hono/node-server";
import { ConfigError, type ConfigProblem } from "@naru/config";
import { messageOf, type Clock } from "@naru/runtime";
import { Hono, type Context } from "hono";
import { prometheusText } from "../exporters/prometheus.ts";
import type { Sight } from "../lag-view.ts";
import { addressOf } from "../monitor-options.ts";
import type { Monitor } from "../monitor.ts";
import { burrowRoutes, unknownPath, type Admitted } from "./burrow-routes.ts";
import { bearerOf, browserGuard, isSameSecret } from "./guards.ts";

const DEFAULT_LISTEN = "localhost:8092";
/** Nothing slows down guessing, so a token must be too long to guess. */
const TOKEN_LENGTH_MIN = 16;
const CONNECTIONS_MAX = 512;

export interface ServerOptions {
  /** `HOST:PORT`; port 0 takes a free one. Default: `localhost:8092`. */
  readonly listen?: string | undefined;
  /** Every request must bring it as a bearer token. At least 16 characters. */
  readonly token?: string | undefined;
  /** Allows an address beyond loopback without a token. */
  readonly insecureListen?: boolean | undefined;
  /** Forbids all that changes something. */
  readonly readOnly?: boolean | undefined;
}

/** What the console adds to the monitor's server. */
export interface ServerExtension {
  readonly routes: Hono;
  /**
   * Takes the place of the check of the token. Returns what the caller may see, or undefined to
   * refuse.
   */
  readonly admit: (c: Context) => Promise<{ readonly sight: Sight | undefined } | undefined>;
}

export interface MonitorServer extends AsyncDisposable {
  /** `http://localhost:8092` */
  readonly url: string;
  /** Ends all connections. The monitor goes on. */
  close(): Promise<void>;
}

/** All that is wrong with these options. */
export function serverProblemsOf({
  listen = DEFAULT_LISTEN,
  token,
  insecureListen,
}: ServerOptions): ConfigProblem[] {
  const host = addressOf(listen)?.host;
  const problems: ConfigProblem[] = [];
  if (host === undefined) {
    problems.push({
      key: "listen",
      problem: `--listen is '${listen}', expected HOST:PORT, such as ${DEFAULT_LISTEN}.`,
    });
  } else if (
    !/^(localhost|::1|127(\.\d+){3})$/.test(host) &&
    token === undefined &&
    insecureListen !== true
  ) {
    const problem = `--listen is ${listen}, which other machines reach. Add --token-file, or --insecure-listen to let everybody in.`;
    problems.push({ key: "listen", problem });
  }
  if (token !== undefined && (token.length < TOKEN_LENGTH_MIN || /[^!-~]/.test(token))) {
    const problem =
      `The token is too short or has blanks, expected one word of ${TOKEN_LENGTH_MIN} or more ` +
      `ASCII characters. 'openssl rand -hex 16' makes one.`;
    problems.push({ key: "token", problem });
  }
  return problems;
}

/**
 * Serves `/metrics` and Burrow's paths from a monitor's last look. Throws a ConfigError for wrong
 * options, and an error with Node's `code`, such as EADDRINUSE, when it cannot listen.
 */
export async function serveMonitor(
  monitor: Monitor,
  options: ServerOptions = {},
  extension?: ServerExtension,
): Promise<MonitorServer> {
  const problems = serverProblemsOf(options);
  if (problems.length > 0) throw new ConfigError(problems);
  const { listen = DEFAULT_LISTEN } = options;
  const { host, port } = addressOf(listen)!;
  const handle = getRequestListener(monitorApp(monitor, options, extension).fetch, {
    overrideGlobalObjects: false,
  });
  const server = createServer((request, response) => void handle(request, response));
  server.maxConnections = CONNECTIONS_MAX;
  await once(server.listen(port, host === "localhost" ? "127.0.0.1" : host), "listening").catch(
    (cause: NodeJS.ErrnoException) => {
      const why = cause.code === "EADDRINUSE" ? "the port is taken" : cause.message;
      throw Object.assign(new Error(`cannot listen on ${listen}: ${why}.`, { cause }), {
        code: cause.code,
      });
    },
  );
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
  const url = `http://${listen.replace(/\d+$/, String((server.address() as AddressInfo).port))}`;
  return { url, close, [Symbol.asyncDispose]: close };
}

/** The routes without a socket. */
export function monitorApp(
  monitor: Monitor,
  { token, readOnly = false }: ServerOptions,
  extension?: ServerExtension,
): Hono<Admitted> {
  const byToken = async (c: Context): ReturnType<ServerExtension["admit"]> =>
    token === undefined || isSameSecret(bearerOf(c), token) ? { sight: undefined } : undefined;
  const app = new Hono<Admitted>({ strict: false });
  app.use(browserGuard(monitor.settings.publicUrl));
  // Probes of Kubernetes and of load balancers bring no token.
  app.get("/burrow/admin", (c) => c.text("GOOD"));
  app.get("/burrow/admin/ready", (c) =>
    monitor.status.isUp ? c.text("READY") : c.text("STARTING", 503),
  );
  if (extension !== undefined) app.route("/", extension.routes);
  app.use(async (c, next) => {
    const admitted = await (extension?.admit ?? byToken)(c);
    if (admitted === undefined)
      return c.text("The request has no valid login.\n", 401, { "www-authenticate": "Bearer" });
    c.set("sight", admitted.sight);
    return next();
  });
  app.get("/metrics", (c) => {
    const text = prometheusText(monitor.view(c.get("sight")), monitor.status, monitor.settings);
    return c.body(ReadableStream.from(inTurns(text, monitor.clock)), 200, {
      "content-type": "text/plain; version=0.0.4; charset=utf-8",
    });
  });
  app.route("/v3", burrowRoutes(monitor, { readOnly }));
  app.notFound(unknownPath);
  app.onError((error, c) => {
    monitor.logger.error(`a request has failed: ${messageOf(error)}`);
    return c.text("The request has failed; the log says why.\n", 500);
  });
  return app;
}

/** One piece in each turn of the event loop, so that other requests are served meanwhile. */
async function* inTurns(pieces: Iterable<string>, clock: Clock): AsyncGenerator<Uint8Array> {
  for (const piece of pieces) {
    yield Buffer.from(piece);
    await new Promise<void>((resolve) => clock.atEndOfTurn(resolve));
  }
}
