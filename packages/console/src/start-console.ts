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
import { Logins, type LoginOptions } from "./logins.ts";
import { pageRoutes } from "./page-routes.ts";
import type { Sieves } from "./records/sieves.ts";

/** The flags of `naru console`. */
export interface ConsoleOptions extends MonitorOptions, ServerOptions, LoginOptions {
  /** A registry with Confluent's interface; `user:password@` in the URL is its login. */
  readonly schemaRegistry?: string | undefined;
}

export interface RunningConsole extends AsyncDisposable {
  /** `http://localhost:8092` */
  readonly url: string;
  readonly monitor: Monitor;
  /** Ends server, searches and monitor. A client that was handed in stays open. */
  close(): Promise<void>;
}

/** All that is wrong with the address of a schema registry, which is never quoted. */
export function registryProblemsOf(url: string | undefined): ConfigProblem[] {
  if (url === undefined || isHttpUrl(url)) return [];
  return [
    {
      key: "schemaRegistry",
      problem: "--schema-registry is no URL, expected one that begins with http:// or https://.",
    },
  ];
}

/**
 * Starts a monitor, and serves the web console with `/metrics` and Burrow's paths. It starts
 * without a broker, too. Throws a ConfigError for wrong options, and EADDRINUSE for a port that is
 * taken.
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
  const logins = new Logins(kafka, { token, logIn });
  const started: { close(): Promise<void> }[] = kafka === client ? [logins] : [kafka, logins];
  const close = async (): Promise<void> => {
    while (started.length > 0) await started.pop()!.close();
  };
  let loading: Promise<Sieves> | undefined;
  const sieves = (): Promise<Sieves> =>
    (loading ??= import("./records/sieves.ts").then(
      (loaded) => new loaded.Sieves(kafka.runtime, schemaRegistry),
    ));
  try {
    const monitor = await startMonitor(kafka, watching);
    started.push(monitor, { close: async () => (await loading)?.close() });
    const routes = new Hono()
      .route("/", pageRoutes())
      .route("/api", apiRoutes({ monitor, logins, readOnly, sieves }));
    const server = await serveMonitor(monitor, serving, { routes, admit: (c) => logins.admit(c) });
    started.push(server);
    return { url: server.url, monitor, close, [Symbol.asyncDispose]: close };
  } catch (error) {
    await close();
    throw error;
  }
}
