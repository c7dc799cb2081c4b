import { createServer } from "node:http";
import { getRequestListener } from "@hono/node-server";
import { ConfigError, type ConfigProblem } from "@naru/config";
import { messageOf, type Clock } from "@naru/runtime";
import { listenHttp } from "@naru/runtime/node";
import { Hono, type Context } from "hono";
import { html } from "hono/html";
import { prometheusText } from "../exporters/prometheus.ts";
import type { Sight } from "../lag-view.ts";
import { parseAddress } from "../monitor-options.ts";
import type { Monitor } from "../monitor.ts";
import type { MonitorServer, ServerOptions } from "../server-options.ts";
import { burrowRoutes, unknownPath, type Admitted } from "./burrow-routes.ts";
import { bearerOf, browserGuard, isSameSecret } from "./guards.ts";

const DEFAULT_LISTEN = "localhost:8092";
/** Authentication attempts are not rate limited, so a token must be too long to guess. */
const TOKEN_LENGTH_MIN = 16;
const CONNECTIONS_MAX = 512;

/** Hooks that the console adds to the monitor's HTTP server. */
export interface ServerExtension {
  readonly routes: Hono;
  /**
   * Replaces the token check. Returns what the caller is authorized to see, or undefined to reject
   * the request.
   */
  readonly admit: (context: Context) => Promise<{ readonly sight: Sight | undefined } | undefined>;
}

/** Returns all validation errors in the server options. */
export function serverProblemsOf({
  listen = DEFAULT_LISTEN,
  token,
  insecureListen,
}: ServerOptions): ConfigProblem[] {
  const host = parseAddress(listen)?.host;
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
    const problem =
      `--listen ${listen} is reachable from other machines. Add --token-file, or use ` +
      "--insecure-listen to allow unauthenticated access.";
    problems.push({ key: "listen", problem });
  }
  if (token !== undefined && (token.length < TOKEN_LENGTH_MIN || /[^!-~]/.test(token))) {
    const problem =
      `The token is too short or contains whitespace, expected ${TOKEN_LENGTH_MIN} or more ` +
      "ASCII characters. Generate one with 'openssl rand -hex 16'.";
    problems.push({ key: "token", problem });
  }

  return problems;
}

/** Like `serveMonitor`, and also serves the routes of an extension. */
export async function serveExtended(
  monitor: Monitor,
  options: ServerOptions,
  extension?: ServerExtension,
): Promise<MonitorServer> {
  const problems = serverProblemsOf(options);
  if (problems.length > 0) throw new ConfigError(problems);
  const { listen = DEFAULT_LISTEN } = options;
  const handle = getRequestListener(monitorApp(monitor, options, extension).fetch, {
    overrideGlobalObjects: false,
  });

  const { port, close } = await listenHttp(parseAddress(listen)!, () => {
    const server = createServer((request, response) => void handle(request, response));
    server.maxConnections = CONNECTIONS_MAX;
    return server;
  }).catch((cause: NodeJS.ErrnoException) => {
    const reason = cause.code === "EADDRINUSE" ? "the port is already in use" : cause.message;
    throw Object.assign(new Error(`cannot listen on ${listen}: ${reason}.`, { cause }), {
      code: cause.code,
    });
  });

  const url = `http://${listen.replace(/\d+$/, String(port))}`;
  return { url, close, [Symbol.asyncDispose]: close };
}

/** Creates the HTTP routes without listening on a socket. */
export function monitorApp(
  monitor: Monitor,
  { token, readOnly = false }: ServerOptions,
  extension?: ServerExtension,
): Hono<Admitted> {
  const authenticateByToken = async (c: Context): ReturnType<ServerExtension["admit"]> =>
    token === undefined || isSameSecret(bearerOf(c), token) ? { sight: undefined } : undefined;
  const app = new Hono<Admitted>({ strict: false });
  app.use(browserGuard(monitor.settings.publicUrl));

  // Kubernetes probes and load balancer health checks send no token.
  app.get("/burrow/admin", (c) => c.text("GOOD"));
  app.get("/burrow/admin/ready", (c) =>
    monitor.status.isUp ? c.text("READY") : c.text("STARTING", 503),
  );
  if (extension !== undefined) app.route("/", extension.routes);

  app.get("*", (c, next) => {
    const isBrowser = c.req.header("accept")?.includes("text/html") === true;
    if (!isBrowser || /^\/(metrics|v3)(\/|$)/.test(c.req.path)) return next();
    const homePath = extension === undefined ? "metrics" : "";
    return c.html(
      notFoundPage(`${monitor.settings.publicUrl?.replace(/\/$/, "") ?? ""}/${homePath}`),
      404,
    );
  });

  app.use(async (c, next) => {
    const authorization = await (extension?.admit ?? authenticateByToken)(c);
    if (authorization === undefined)
      return c.text("Authentication is required.\n", 401, { "www-authenticate": "Bearer" });
    c.set("sight", authorization.sight);
    return next();
  });
  app.get("/metrics", (c) => {
    const text = prometheusText(monitor.view(c.get("sight")), monitor.status, monitor.settings);
    return c.body(ReadableStream.from(yieldBetweenChunks(text, monitor.clock)), 200, {
      "content-type": "text/plain; version=0.0.4; charset=utf-8",
    });
  });
  app.route("/v3", burrowRoutes(monitor, { readOnly }));

  app.notFound(unknownPath);
  app.onError((error, c) => {
    monitor.logger.error(`request failed: ${messageOf(error)}`);
    return c.text("The request failed. See the server log for details.\n", 500);
  });
  return app;
}

function notFoundPage(homePath: string): ReturnType<typeof html> {
  return html`<!doctype html>
    <html lang="en">
      <meta charset="utf-8" />
      <title>Page not found - Naru</title>
      <h1>Page not found</h1>
      <p><a href="${homePath}">Go to the start page</a></p>
    </html>`;
}

/** Yields one chunk per event-loop iteration, so that other requests are not blocked. */
async function* yieldBetweenChunks(
  pieces: Iterable<string>,
  clock: Clock,
): AsyncGenerator<Uint8Array> {
  for (const piece of pieces) {
    yield Buffer.from(piece);
    await new Promise<void>((resolve) => clock.atEndOfTurn(resolve));
  }
}
