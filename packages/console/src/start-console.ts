import { Kafka, type KafkaOptions } from "@naru/client";
import { clusterBehind } from "@naru/client/tools";
import { ConfigError, type ConfigProblem } from "@naru/config";
import { startMonitor, type Monitor, type MonitorOptions, type ServerOptions } from "@naru/monitor";
import { serveExtended, serverProblemsOf } from "@naru/monitor/server/parts";
import { isHttpUrl } from "@naru/monitor/tools";
import type { SchemaRegistryClientOptions } from "@naru/schema-registry/serdes";
import { RestClient, SchemaLookups } from "@naru/schema-registry/tools";
import { Hono } from "hono";
import { apiRoutes } from "./api-routes.ts";
import type { LoginOptions } from "./login-options.ts";
import { Sessions } from "./sessions.ts";
import { pageRoutes } from "./page-routes.ts";
import type { FilterWorkers } from "./records/filter-workers.ts";

/** Console options. They correspond to the flags of `naru console`. */
export interface ConsoleOptions extends MonitorOptions, ServerOptions, LoginOptions {
  /** A schema registry's URL, which may include `user:password@`, or its client options. */
  readonly schemaRegistry?: string | SchemaRegistryClientOptions | undefined;
}

/** A web console that is serving requests. */
export interface RunningConsole extends AsyncDisposable {
  /** Base URL, such as `http://localhost:8092`. */
  readonly url: string;
  readonly monitor: Monitor;
  /**
   * Stops the server, running searches and the monitor. A client supplied by the caller is not
   * closed.
   */
  close(): Promise<void>;
}

/** Returns the validation errors for a Schema Registry URL, without quoting the URL. */
export function registryProblemsOf(url: string | undefined): ConfigProblem[] {
  if (url === undefined || isHttpUrl(url)) return [];
  return [
    {
      key: "schemaRegistry",
      problem: "--schema-registry must be a URL that starts with http:// or https://.",
    },
  ];
}

/**
 * Starts a monitor and serves the web console, `/metrics` and the Burrow API. Succeeds even if no
 * broker is reachable. Throws a ConfigError for invalid options, or EADDRINUSE if the port is in
 * use. A client with credentials requires `token`, `logIn` or `insecureListen`.
 *
 * @example
 * ```ts
 * import { startConsole } from "naru/console";
 *
 * const { url } = await startConsole({ bootstrapServers: "localhost:9092" }, { readOnly: true });
 * console.log(url); // http://localhost:8092
 * ```
 */
export async function startConsole(
  client: Kafka | KafkaOptions,
  options: ConsoleOptions = {},
): Promise<RunningConsole> {
  const {
    listen,
    token,
    insecureListen,
    readOnly = false,
    logIn,
    schemaRegistry,
    ...monitorOptions
  } = options;
  const serverOptions = { listen, token, insecureListen, readOnly };
  const registryOptions =
    typeof schemaRegistry === "string" ? { url: schemaRegistry } : schemaRegistry;
  const problems = [
    ...serverProblemsOf(serverOptions),
    ...registryProblemsOf(typeof schemaRegistry === "string" ? schemaRegistry : undefined),
  ];
  if (problems.length > 0) throw new ConfigError(problems);

  // Do not retry, because a user is waiting and the page retries failed queries itself.
  const registry =
    registryOptions && new SchemaLookups(new RestClient({ maxRetries: 0, ...registryOptions }));
  const kafka = "admin" in client ? client : new Kafka({ clientId: "naru-console", ...client });
  const sessions = new Sessions(kafka, { token, logIn });

  const closables: { close(): Promise<void> }[] = kafka === client ? [sessions] : [kafka, sessions];
  const close = async (): Promise<void> => {
    while (closables.length > 0) await closables.pop()!.close();
  };
  let loading: Promise<FilterWorkers> | undefined;
  const filterWorkers = (): Promise<FilterWorkers> =>
    (loading ??= import("./records/filter-workers.ts").then(
      (loaded) => new loaded.FilterWorkers(kafka.runtime, registry),
    ));

  try {
    if (sessions.kind === "none" && insecureListen !== true) checkNoCredentials(kafka);

    const monitor = await startMonitor(kafka, monitorOptions);
    closables.push(monitor, { close: async () => (await loading)?.close() });
    const routes = new Hono()
      .route("/", pageRoutes())
      .route("/api", apiRoutes({ monitor, sessions, readOnly, filterWorkers, registry }));
    const server = await serveExtended(monitor, serverOptions, {
      routes,
      admit: (c) => sessions.authenticate(c),
    });
    closables.push(server);
    return { url: server.url, monitor, close, [Symbol.asyncDispose]: close };
  } catch (error) {
    await close();
    throw error;
  }
}

function checkNoCredentials(kafka: Kafka): void {
  if (!clusterBehind(kafka).hasCredentials) return;
  const problem =
    "The console has Kafka credentials, which every user of this machine could use through it. " +
    "Create a token with '(umask 077; openssl rand -hex 16 > token.txt)', and add --token-file " +
    "token.txt (in code: token or logIn).";
  throw new ConfigError([{ key: "token", problem }]);
}
