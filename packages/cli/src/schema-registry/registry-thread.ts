import { once } from "node:events";
import { MessageChannel, Worker, type MessagePort } from "node:worker_threads";
import {
  componentLogger,
  jobUrl,
  type Logger,
  type LogLevel,
  type TlsOptions,
} from "@naru/runtime";
import { locateModule } from "@naru/runtime/node";
import { certificateEntries } from "../secure/secure-entries.ts";
import type { SecureStart } from "../secure/secure-start.ts";
import type { Services } from "../services.ts";
import type { ConsoleClients } from "../start/start-console.ts";
import type { StartOptions } from "../start/start-options.ts";
import type { StartOutput } from "../start/start-output.ts";

/** The input of the registry's thread. */
export interface RegistryThreadData extends ConsoleClients {
  readonly port: number | undefined;
  /** The advertised host name. Without one, the registry listens on localhost. */
  readonly publicHost: string | undefined;
  readonly subjectAcls: boolean;
  /** Whether the cluster forgets its schemas when it stops. */
  readonly isInMemory: boolean;
  readonly tls: TlsOptions | undefined;
  /** Receives `[level, message]`, so that --log-level and --log-format apply to the registry. */
  readonly logPort: MessagePort;
}

type FindClients = () => Promise<ConsoleClients>;

/** Returns whether `naru start` should run a schema registry. */
export function wantsRegistry(options: StartOptions): boolean {
  return options.schemaRegistry || options.schemaRegistryPort !== undefined;
}

/**
 * With --schema-registry, runs a registry on its own thread, so that parsing never blocks the
 * broker. Returns the console's clients, extended with the registry.
 */
export async function withRegistry(
  options: StartOptions,
  findClients: FindClients,
  { stop }: Services,
  io: StartOutput,
  secure: SecureStart | undefined,
): Promise<FindClients> {
  if (!wantsRegistry(options)) return findClients;
  const clients = await findClients();
  const tls = secure && (await certificateOf(secure));
  if (stop.aborted) return findClients;

  const workerData: RegistryThreadData = {
    ...clients,
    tls,
    logPort: logPortOf(componentLogger(io.logger, "schema-registry")),
    port: options.schemaRegistryPort,
    subjectAcls: options.subjectAcls,
    isInMemory: options.memory,
    publicHost: options.host[0],
  };
  const thread = new Worker(
    new URL(locateModule(jobUrl("./registry-thread.job.ts", import.meta.url))!),
    { workerData, transferList: [workerData.logPort] },
  );
  thread.on("error", (error: NodeJS.ErrnoException) => {
    const fix =
      error.code === "EADDRINUSE" ? " Choose another port with --schema-registry-port." : "";
    io.err(`The broker is running without a schema registry. ${error.message}${fix}`);
  });
  // The registry has no state to save.
  stop.addEventListener("abort", () => void thread.terminate());

  const [schemaRegistry] = (await once(thread, "message", { signal: stop }).catch(() => [])) as [
    ConsoleClients["schemaRegistry"],
  ];
  thread.unref();
  if (schemaRegistry !== undefined) io.out(`The schema registry is at ${schemaRegistry.url}.`);
  return async () => ({ ...clients, schemaRegistry });
}

function logPortOf(logger: Logger): MessagePort {
  const { port1, port2 } = new MessageChannel();
  port1.on("message", ([level, message]: [LogLevel, string]) => logger[level](message)).unref();
  return port2;
}

async function certificateOf({ entries, listeners }: SecureStart): Promise<TlsOptions> {
  const { settingsOfEntries } = await import("../command-config.ts");
  return settingsOfEntries(certificateEntries(entries, listeners.clients)).settings
    .ssl as TlsOptions;
}
