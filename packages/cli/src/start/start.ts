import { resolve } from "node:path";
import { startBroker, type Broker } from "@naru/broker";
import type { ConfigEntry } from "@naru/config";
import type { HookedBrokerOptions } from "@naru/broker/tools";
import { advise, componentLogger } from "@naru/runtime";
import { failureText } from "../failure.ts";
import type { Io } from "../io.ts";
import { wantsRegistry, withRegistry } from "../schema-registry/registry-thread.ts";
import type { SecureStart } from "../secure/secure-start.ts";
import type { Services } from "../services.ts";
import { echoInto } from "../shell.ts";
import { version } from "../version.ts";
import { configEntries, hasLogDirs, hasListeners } from "./config-entries.ts";
import {
  clusterEntries,
  isController,
  nodeIdIn,
  printMetricsUrl,
  runController,
  CONTROLLER_DOWN_NOTE,
} from "./controller.ts";
import { KafkaControllerLauncher } from "./controller-launcher.ts";
import { withHostListeners } from "./host-listeners.ts";
import { isCombined, voterEntries } from "./voters.ts";
import { MEMBER_VARIABLE, startCluster } from "./start-cluster.ts";
import {
  printConsoleHint,
  startConsole,
  untilConsoleStarted,
  wantsConsole,
  type ConsoleClients,
} from "./start-console.ts";
import { untilStopped } from "./until-stopped.ts";
import type { StartOptions } from "./start-options.ts";
import { startOutput, type StartOutput } from "./start-output.ts";
import { environmentWarnings } from "./environment-entries.ts";
import { ownerWarning } from "../preserve-file-owner.ts";
import { handleHangup } from "./handle-hangup.ts";

const DEFAULT_DATA_DIR = "naru-data";
const DEFAULT_PORT = 9092;
const conflictingFlags = [
  ["--memory", "--data-dir"],
  ["--secure", "--config"],
  ["--voters", "--brokers"],
  ["--voters", "--controllers"],
  ["--voters", "--role"],
  ["--brokers", "--role"],
  ["--brokers", "--node-id"],
  ["--role", "--controllers"],
  ["--role", "--console"],
  ["--role", "--retention-total"],
  ["--role", "--schema-registry"],
] as const;

/** Adapts `start` for a command that is built on it, such as `dev`. */
export interface StartPreset {
  /** Returns the user's settings combined with those of the preset. */
  apply(entries: readonly ConfigEntry[]): readonly ConfigEntry[];
  /** Returns the lines of the startup banner that follow the console's address. */
  describe(entries: readonly ConfigEntry[]): readonly string[];
}

type PresetOptions = StartOptions & { readonly preset?: StartPreset };

/** Runs `start` until a stop signal arrives or the disk fails. */
export async function start(options: PresetOptions, services: Services, io: Io): Promise<number> {
  const output = startOutput(options, io);
  handleHangup(services.stop, output.logger);

  try {
    return await startNodes(options, services, output);
  } catch (error) {
    if (services.stop.aborted && error === services.stop.reason) return 0;
    output.err(failureText(error));
    return 1;
  }
}

async function startNodes(
  options: PresetOptions,
  services: Services,
  io: StartOutput,
): Promise<number> {
  const flagError = checkFlags(options);
  if (flagError !== undefined) {
    io.err(flagError);
    return 1;
  }

  if (process.env[MEMBER_VARIABLE] === undefined) {
    for (const warning of environmentWarnings(process.env, options))
      advise(io, "NARU_CONFIGURATION", warning);
  }

  const secure = options.secure
    ? await (await import("../secure/secure-start.ts")).SecureStart.prepare(options, services)
    : undefined;
  if (options.brokers !== undefined) return startCluster(options, services, io, secure);

  const entries = secure?.entries ?? (await nonSecureEntries(options, services, io));
  if (!options.memory) warnAboutOwner(options, entries, io);

  // Listeners from --secure and --host already include the port. The option would replace them.
  const nodeOptions = hasListeners(entries) ? { ...options, port: undefined } : options;

  return isController(options, entries)
    ? runController(nodeOptions, entries, services, io)
    : runBroker(nodeOptions, entries, services, io, secure);
}

function warnAboutOwner(
  { dataDir }: StartOptions,
  entries: readonly ConfigEntry[],
  { logger }: StartOutput,
): void {
  const logDir = entries.findLast(({ key }) => /^log\.dirs?$/.test(key))?.value;
  const warning = ownerWarning(dataDir ?? logDir ?? DEFAULT_DATA_DIR);
  if (warning !== undefined) advise({ logger }, "NARU_DATA_DIRECTORY_OWNER", warning);
}

async function nonSecureEntries(
  options: PresetOptions,
  { readText }: Services,
  { logger }: StartOutput,
): Promise<readonly ConfigEntry[]> {
  const warn = (message: string): void => advise({ logger }, "NARU_CONFIGURATION", message);
  const userEntries = [
    ...(await configEntries(options, readText, { warn })),
    ...clusterEntries(options),
  ];
  const entries = withHostListeners(options, [
    ...userEntries,
    ...voterEntries(options, userEntries),
  ]);
  return options.preset?.apply(entries) ?? entries;
}

/** Returns the launcher of a combined node's controller, and undefined for any other node. */
async function findControllerLauncher(
  { memory, kafkaHome }: StartOptions,
  entries: readonly ConfigEntry[],
  { stop }: Services,
): Promise<KafkaControllerLauncher | undefined> {
  if (!isCombined(entries)) {
    if (kafkaHome === undefined) return undefined;
    throw new Error("--kafka-home requires --voters, or several controller.quorum.voters.");
  }

  if (memory)
    throw new Error("A node with several voters needs a data directory. Remove --memory.");
  return KafkaControllerLauncher.find(kafkaHome, stop);
}

async function runBroker(
  options: PresetOptions,
  entries: readonly ConfigEntry[],
  services: Services,
  io: StartOutput,
  secure: SecureStart | undefined,
): Promise<number> {
  secure?.printCopyInstructions(io);
  const controllerLauncher = await findControllerLauncher(options, entries, services);
  if (services.stop.aborted) return 0;

  const onStopDuringStartup = (): void => {
    io.status("Stopping as soon as startup completes. Send a second signal to exit immediately.");
  };
  services.stop.addEventListener("abort", onStopDuringStartup);
  io.nodeId = nodeIdIn(entries);

  const brokerOptions: HookedBrokerOptions = {
    ...dataDirOption(options, entries),
    ...portOption(options, entries),
    configEntries: entries,
    firstUser: secure?.firstUser,
    insecureListen: options.insecureListen,
    logger: componentLogger(io.logger, "broker"),
    controllerLauncher,
    hasRandomProducerIds: options.memory,
  };
  const broker = await startBroker(brokerOptions);
  services.stop.removeEventListener("abort", onStopDuringStartup);

  if (controllerLauncher !== undefined) io.out(controllerLauncher.description);
  if (secure === undefined) printBanner(broker, options, services, io);
  else {
    secure.printBanner(broker, services, io);
    printMetricsUrl(broker, io);
  }

  // The parent process of `--brokers` waits for this message.
  if (process.connected) process.send?.(broker.advertisedListeners);

  const clients = async (): Promise<ConsoleClients> =>
    secure === undefined
      ? { client: { bootstrapServers: broker.bootstrapServers } }
      : secure.consoleClients(broker.advertisedListeners);
  const allClients = await withRegistry(options, clients, services, io, secure);
  const consoleThread = await startConsole(options, allClients, services, io);

  if (options.preset !== undefined) {
    await untilConsoleStarted(consoleThread, services);
    options.preset.describe(entries).forEach((line) => io.out(line));
    printHints(broker, options, services, io);
  }

  return untilStopped(broker, services, io);
}

/** Returns an error message if the flags conflict. */
function checkFlags(options: StartOptions): string | undefined {
  const isSet = {
    "--console": wantsConsole(options),
    "--schema-registry": wantsRegistry(options),
    "--memory": options.memory,
    "--secure": options.secure,
    "--config": options.config !== undefined,
    "--config-from-env": options.configFromEnv,
    "--data-dir": options.dataDir !== undefined,
    "--brokers": options.brokers !== undefined,
    "--voters": options.voters !== undefined,
    "--role": options.role !== undefined,
    "--retention-total": options.retentionTotal !== undefined,
    "--node-id": options.nodeId !== undefined,
    "--controllers": options.controllers !== undefined,
  };

  const conflict = conflictingFlags.find((flags) => flags.every((flag) => isSet[flag]));
  if (conflict !== undefined)
    return `${conflict.join(" and ")} cannot be used together. Remove one of them.`;

  if (options.resetPassword && isSet["--role"])
    return "--reset-password can only be used when starting a broker.";
  if (options.allowNoAuthorizer && options.restoreFrom.length === 0)
    return "--allow-no-authorizer requires --restore-from.";
  if (options.restoreFrom.length > 0 && !isSet["--role"]) {
    return "--restore-from rebuilds a controller's data directory and requires --role controller.";
  }

  return checkSecureFlags(options);
}

function checkSecureFlags(options: StartOptions): string | undefined {
  const { secure, host, resetPassword, secureDir, subjectAcls } = options;
  if (!secure && (resetPassword || secureDir !== undefined))
    return "--reset-password and --secure-dir require --secure.";
  if (!secure && host.length > 1) return "--host can be repeated only with --secure.";
  if (subjectAcls && !(secure && wantsRegistry(options)))
    return "--subject-acls requires --secure and --schema-registry.";
  return undefined;
}

function dataDirOption(
  { dataDir, memory }: StartOptions,
  entries: readonly ConfigEntry[],
): { readonly dataDir?: string } {
  if (dataDir !== undefined) return { dataDir: resolve(dataDir) };
  return memory || hasLogDirs(entries) ? {} : { dataDir: resolve(DEFAULT_DATA_DIR) };
}

function portOption(
  { port }: StartOptions,
  entries: readonly ConfigEntry[],
): { readonly port?: number } {
  if (port !== undefined) return { port };
  return hasListeners(entries) ? {} : { port: DEFAULT_PORT };
}

function printBanner(
  broker: Broker,
  options: PresetOptions,
  services: Services,
  io: StartOutput,
): void {
  const listening = broker.endpoints.map(addressText).join(", ");
  const advertised = broker.advertisedListeners.map(addressText).join(", ");
  io.out(`Naru ${version} listens on ${listening}.`);
  if (advertised !== listening) {
    io.out(`Advertised to clients as ${advertised} (advertised.listeners).`);
  }
  if (broker.containerBootstrapServers !== undefined)
    io.out(`Containers connect to ${broker.containerBootstrapServers}.`);

  const location =
    broker.dataDir === undefined
      ? "in memory and is lost when the broker stops"
      : `in ${broker.dataDir}`;
  io.out(`Data is stored ${location}.`);

  if (broker.controllerEndpoint !== undefined) {
    io.out(
      "To add brokers, start them with --controllers " +
        `${addressText(broker.controllerEndpoint)}. Existing topics, including ` +
        "__consumer_offsets, stay on this node until you reassign them.",
    );
    io.out(`Stopping this node also stops the controller. ${CONTROLLER_DOWN_NOTE}`);
  }

  printMetricsUrl(broker, io);
  if (options.preset === undefined) printHints(broker, options, services, io);
}

function printHints(
  broker: Broker,
  options: StartOptions,
  { commandName }: Services,
  io: StartOutput,
): void {
  if (options.logFormat === "json") return;

  printConsoleHint(options, io);

  const port = broker.endpoints[0]?.port ?? DEFAULT_PORT;
  const serverFlag = port === DEFAULT_PORT ? "" : ` --bootstrap-server localhost:${port}`;
  io.out("Try in another terminal:");
  io.out(`  ${commandName} topic create greetings --partitions 3${serverFlag}`);
  io.out(`  ${echoInto("hello")} ${commandName} produce greetings${serverFlag}`);
  io.out(`  ${commandName} consume greetings --from-beginning${serverFlag}`);
}

function addressText({ host, port }: Broker["endpoints"][number]): string {
  if (host === "") return `port ${port} of all addresses`;
  return `${host.includes(":") ? `[${host}]` : host}:${port}`;
}
