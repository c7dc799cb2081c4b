import { Kafka, type KafkaOptions } from "@naru/client";
import { ConfigError, type ConfigProblem } from "@naru/config";
import { startMonitor, type Monitor, type MonitorOptions } from "@naru/monitor";
import {
  isHttpUrl,
  serveMonitor,
  serverProblemsOf,
  type ServerOptions,
} from "@naru/monitor/server";
import { Hono } from "hono";
import { apiRoutes } from "./api-routes.ts";
import { Sessions, type LoginOptions } from "./sessions.ts";
import { pageRoutes } from "./page-routes.ts";
import type { FilterWorkers } from "./records/filter-workers.ts";

/** Console options. They correspond to the flags of `naru console`. */
export interface ConsoleOptions extends MonitorOptions, ServerOptions, LoginOptions {
  /** URL of a Confluent-compatible Schema Registry. May include `user:password@`. */
  readonly schemaRegistry?: string | undefined;
}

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
 * use.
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
    ...watching
  } = options;
  const serving = { listen, token, insecureListen, readOnly };
  const problems = [...serverProblemsOf(serving), ...registryProblemsOf(schemaRegistry)];
  if (problems.length > 0) throw new ConfigError(problems);
  const kafka = "admin" in client ? client : new Kafka({ clientId: "naru-console", ...client });
  const logins = new Sessions(kafka, { token, logIn });
  const started: { close(): Promise<void> }[] = kafka === client ? [logins] : [kafka, logins];
  const close = async (): Promise<void> => {
    while (started.length > 0) await started.pop()!.close();
  };
  let loading: Promise<FilterWorkers> | undefined;
  const filterWorkers = (): Promise<FilterWorkers> =>
    (loading ??= import("./records/filter-workers.ts").then(
      (loaded) => new loaded.FilterWorkers(kafka.runtime, schemaRegistry),
    ));
  try {
    const monitor = await startMonitor(kafka, watching);
    started.push(monitor, { close: async () => (await loading)?.close() });
    const routes = new Hono()
      .route("/", pageRoutes())
      .route("/api", apiRoutes({ monitor, logins, readOnly, filterWorkers }));
    const server = await serveMonitor(monitor, serving, { routes, admit: (c) => logins.admit(c) });
    started.push(server);
    return { url: server.url, monitor, close, [Symbol.asyncDispose]: close };
  } catch (error) {
    await close();
    throw error;
  }
}
