import { once } from "node:events";
import * as os from "node:os";
import {
  countText,
  diskLimitText,
  figureText,
  survey,
  type FailureStage,
  type FreeSpace,
  type LabCluster,
} from "@naru/lab/tools";
import type { Io } from "../io.ts";
import { isConfirmed } from "../is-confirmed.ts";
import { readCommandConfig, type Services } from "../services.ts";
import {
  brokerProgram,
  naruBrokerSettings,
  type ProgramFlags,
} from "../local-cluster/broker-programs.ts";
import { clusterCommand } from "./cluster-command.ts";
import { checkExclusiveFlags, bytesMaxOf } from "./flag-values.ts";
import { leftoverDirectories, LocalCluster } from "../local-cluster/local-cluster.ts";
import { shellCommandStage, realStage, type FailureFlags } from "./shell-command-stage.ts";
import { simulatedStage } from "./simulated-stage.ts";

export interface EnvironmentFlags extends ProgramFlags, FailureFlags {
  readonly bootstrapServer: string | undefined;
  readonly commandConfig: string | undefined;
  readonly maxBytes: string;
  /** Client properties from another source. Those in --command-config take precedence. */
  readonly properties?: string | undefined;
}

/** The cluster under test: local Naru brokers, local Apache Kafka brokers, or the user's own. */
export interface LabEnvironment extends AsyncDisposable {
  readonly cluster: LabCluster;
  readonly stage: FailureStage;
  readonly freeSpace: FreeSpace | undefined;
  /** A description of the environment, printed in the plan and the report. */
  readonly facts: readonly [subject: string, text: string][];
  /** Caveats that apply to measurements in this environment. */
  readonly caveats: readonly string[];
  /** Returns why a broker setting cannot take effect here, or undefined if it can. */
  readonly brokerObstacle: (key: string) => string | undefined;
}

const POWER_LOSS_CAVEAT =
  "kill -9 is used instead of a power failure, so the page cache survives. A real power " +
  "failure loses more records.";
const NO_STOP_CAVEAT =
  'Without --stop, the "one broker left" test kills two brokers instead of stopping them gracefully.';

/** Prepares the cluster under test without starting it, and reports leftovers of killed runs. */
export function openEnvironment(
  flags: EnvironmentFlags,
  services: Services,
  io: Io,
): Promise<LabEnvironment> {
  const usesLocalBrokers = flags.bootstrapServer === undefined && flags.commandConfig === undefined;
  return usesLocalBrokers
    ? localEnvironment(flags, services, io)
    : externalEnvironment(flags, services, io);
}

async function localEnvironment(
  flags: EnvironmentFlags,
  { runtime, stop }: Services,
  io: Io,
): Promise<LabEnvironment> {
  if ((flags.kill ?? flags.start ?? flags.stop) !== undefined) {
    throw new Error(
      "--kill, --stop and --start apply only to your own cluster and require --bootstrap-server.",
    );
  }
  const program = await brokerProgram(flags);
  for (const directory of leftoverDirectories())
    io.err(`An interrupted run left ${directory} behind. You can delete it.`);
  const { usableBytes: bytes } = runtime.disk.space(os.tmpdir());
  const freeSpace = bytes < 0 ? undefined : { location: os.tmpdir(), bytes };
  const diskLimit = diskLimitText(bytesMaxOf(flags), freeSpace);

  const cluster = await LocalCluster.prepare({ program, brokerCount: 3, runtime, signal: stop });
  const isSimulated = flags.kafkaHome === undefined;
  return {
    cluster,
    stage: isSimulated ? simulatedStage(naruBrokerSettings(flags)) : realStage(cluster),
    freeSpace,
    facts: [
      ["cluster", `${program.name}: 3 local brokers and a controller, with data in ${os.tmpdir()}`],
      ["disk", diskLimit],
    ],
    caveats: [
      "The brokers and the load generator share one machine's CPUs and disk, and " +
        "communicate over loopback. On a real network, compression and large batches help " +
        "more, and acks=all costs more.",
      isSimulated
        ? "Failures are simulated in virtual time: processing is instantaneous, network " +
          "latency is up to 2 ms, and unsynced writes reach the disk after 30 s. A broker " +
          "that loses power resets its connections. If a real broker stops responding " +
          "instead, clients also wait for request.timeout.ms."
        : POWER_LOSS_CAVEAT,
    ],
    brokerObstacle: (key) =>
      program.hasEffect(key) ? undefined : `it has no effect in ${program.name}`,
    [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose](),
  };
}

async function externalEnvironment(
  flags: EnvironmentFlags,
  services: Services,
  io: Io,
): Promise<LabEnvironment> {
  const { commandConfig } = flags;
  checkExclusiveFlags({
    "bootstrap-server": true,
    "kafka-home": flags.kafkaHome,
    "naru-defaults": flags.naruDefaults,
  });
  const { settings } = await readCommandConfig(commandConfig, services);
  const bootstrapServers = String(
    flags.bootstrapServer ?? settings.bootstrapServers ?? "localhost:9092",
  );
  const properties = [
    flags.properties,
    commandConfig && (await services.readText(commandConfig)),
  ].join("\n");

  const deleteCommand = (topics: readonly string[]): string =>
    clusterCommand(
      ["topic", "delete", ...topics],
      { bootstrapServer: bootstrapServers, commandConfig },
      services,
    );
  const cluster = {
    access: { bootstrapServers, properties },
    runtime: services.runtime,
    deleteCommand,
  };
  const stage = shellCommandStage(cluster, flags);

  const { brokerCount, topicCount, recordsPerSecond, leftTopics, freeSpace } = await survey(
    cluster,
    services.stop,
  );
  if (leftTopics.length > 0) {
    io.err(
      "Another lab run is in progress or was killed. If it is no longer running, delete its topics:",
    );
    io.err(`  ${deleteCommand(leftTopics)}`);
    if (commandConfig === undefined && /^\s*security\.protocol\W+S/im.test(properties))
      io.err("Add --command-config with a file that has the driver's TLS and SASL properties.");
  }

  return {
    cluster,
    stage,
    freeSpace,
    facts: [
      [
        "cluster",
        `${bootstrapServers}: ${countText(brokerCount, "broker")}, configuration unchanged`,
      ],
      [
        "traffic",
        `${figureText(recordsPerSecond)} records/s into ${countText(topicCount, "topic")}`,
      ],
      ["disk", diskLimitText(bytesMaxOf(flags), freeSpace)],
    ],
    caveats: [
      "All load is generated on one machine and competes with the cluster's existing traffic.",
      ...(flags.kill === undefined ? [] : [POWER_LOSS_CAVEAT]),
      ...(flags.kill !== undefined && flags.stop === undefined ? [NO_STOP_CAVEAT] : []),
    ],
    brokerObstacle: () => "the lab does not change broker settings on your cluster",
    [Symbol.asyncDispose]: async () => {},
  };
}

/** Prints the warning, and throws unless the user confirms or passed --yes. */
export async function requireConfirmation(
  warning: string,
  { yes }: { readonly yes: boolean },
  { stop }: Services,
  io: Io,
): Promise<void> {
  io.err(warning);
  if (yes) return;
  if (!io.isInteractive)
    throw new Error("--yes is required when there is no terminal to confirm in. Nothing was done.");
  const result = await Promise.race([isConfirmed("Continue?", io), once(stop, "abort")]);
  if (result !== true) throw new Error("Nothing was done.");
}
