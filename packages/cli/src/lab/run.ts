import * as fs from "node:fs";
import * as path from "node:path";
import { agentProcesses, defaultProcessCount } from "@naru/lab/node";
import * as lab from "@naru/lab/tools";
import type { Io } from "../io.ts";
import { javaDateFormat } from "../kafka-tools/framework/java-date-format.ts";
import type { Services } from "../services.ts";
import {
  checkExclusiveFlags,
  bytesMaxOf,
  checkWritable,
  checkMinimum,
  durationOf,
} from "./flag-values.ts";
import { settingKeys, settingsInArgument, warnUnused } from "./user-settings.ts";
import { interruptible } from "./interruptible.ts";
import type { RunOptions } from "./lab-options.ts";
import { requireConfirmation, openEnvironment } from "./lab-environment.ts";

const MINUTE_MS = 60_000;

/** Runs `lab run`. Returns 1 if records failed or the run ended early, but still writes results. */
export const run = interruptible<RunOptions>(async (options, services, io) => {
  const {
    runtime: { clock },
    stop: signal,
  } = services;
  const workload = await workloadOf(options, services, io);
  const driver = await driverOf(options, services, io);
  const processCount = checkMinimum("processes", options.processes, 1) ?? defaultProcessCount();
  const changes = [...driver.changes, ...options.set.flatMap(settingsInArgument)];
  const payloads = payloadsOf(workload, options.workload, services);

  const date = javaDateFormat("yyyy-MM-dd-HH-mm-ss")(clock.nowMs());
  const output =
    options.output ??
    `${path.parse(options.workload).name}-${driver.name.replaceAll("/", "-")}-${date}.json`;
  checkWritable("output", output);

  const bootstrapServer = options.bootstrapServer ?? driver.bootstrapServers;
  await using environment = await openEnvironment(
    { ...options, bootstrapServer, properties: driver.properties },
    services,
    io,
  );

  const { cluster, freeSpace } = environment;
  const bytesMax = lab.fitDiskLimit(bytesMaxOf(options), freeSpace);
  const settings = lab.workloadSettings(workload, changes, bytesMax);
  for (const key of Object.keys(settings.broker)) {
    const blocker = environment.brokerObstacle(key);
    if (blocker !== undefined) throw new Error(`${key} cannot be set: ${blocker}.`);
  }
  for (const line of lab.alignColumns([...environment.facts, ...workloadFacts(workload)]))
    io.err(line);
  if (cluster.own === undefined)
    await requireConfirmation("The lab will put this load on the cluster.", options, services, io);

  using agents = agentProcesses(clock, processCount);
  const { periods, trouble } = await lab.runWorkload(workload, {
    cluster,
    agents,
    settings,
    payloads,
    bytesMax,
    signal,
    onPeriod: (phase, period) => io.out(`${phase}: ${periodText(period)}`),
  });
  if (trouble !== undefined) io.err(trouble);
  if (periods.length === 0) return 1;

  fs.writeFileSync(
    output,
    `${JSON.stringify(lab.workloadResult(workload, driver.name, periods), undefined, 2)}\n`,
  );
  io.err(`The result is in ${output}.`);
  return trouble === undefined ? 0 : 1;
});

async function workloadOf(
  { workload: name, time }: RunOptions,
  services: Services,
  io: Io,
): Promise<lab.Workload> {
  const workload = lab.readWorkload({ name, text: await services.readText(name) });
  warnUnused(name, workload.unknownFields, io);
  if (time === undefined) return workload;
  const testDurationMinutes = durationOf("time", time) / MINUTE_MS;
  const warmupDurationMinutes = Math.min(workload.warmupDurationMinutes, testDurationMinutes / 5);
  return { ...workload, testDurationMinutes, warmupDurationMinutes };
}

async function driverOf(options: RunOptions, services: Services, io: Io): Promise<lab.Driver> {
  const { driver: name, ownCluster, kafkaHome, naruDefaults } = options;
  checkExclusiveFlags({
    "own-cluster": ownCluster,
    "bootstrap-server": options.bootstrapServer ?? options.commandConfig,
  });
  if (name === undefined)
    return { name: "Kafka", changes: [], bootstrapServers: undefined, properties: "" };

  const driver = lab.readDriver({ name, text: await services.readText(name) }, settingKeys);
  warnUnused(name, driver.unknownFields, io);
  if (ownCluster || naruDefaults || kafkaHome !== undefined)
    return { ...driver, bootstrapServers: undefined };

  if (options.bootstrapServer === undefined && driver.bootstrapServers !== undefined) {
    io.err(
      `Using the cluster ${driver.bootstrapServers} from ${name}. Add --own-cluster to ` +
        "start a temporary cluster instead.",
    );
  }
  return driver;
}

/**
 * Loads the payloads. A relative `payloadFile` is resolved against the working directory, and then
 * against each ancestor directory of the workload file.
 */
function payloadsOf(
  workload: lab.Workload,
  workloadFile: string,
  { runtime }: Services,
): Uint8Array[] {
  if (workload.useRandomizedPayloads) return lab.randomizedPayloads(workload, runtime.random);

  const { payloadFile, messageSize } = workload;
  const ancestorDirs = path
    .resolve(workloadFile)
    .split(path.sep)
    .map((_, up) => path.resolve(workloadFile, "../".repeat(up + 1)));
  const file = [".", ...ancestorDirs]
    .map((directory) => path.resolve(directory, payloadFile))
    .find(fs.existsSync);
  if (file === undefined)
    throw new Error(
      `payloadFile ${payloadFile} was not found in the current directory or in a parent ` +
        "directory of the workload file.",
    );

  const { size } = fs.statSync(file);
  if (size !== messageSize)
    throw new Error(`${file} has ${size} bytes, expected messageSize, ${messageSize}.`);
  return [fs.readFileSync(file)];
}

function workloadFacts(workload: lab.Workload): [string, string][] {
  const { producerRate, topics, partitionsPerTopic, messageSize } = workload;
  const rate =
    producerRate === 0 ? "the highest rate that consumers can sustain" : `${producerRate} a second`;
  const [warmUp, test] = [workload.warmupDurationMinutes, workload.testDurationMinutes].map(
    (minutes) => lab.durationText(minutes * MINUTE_MS),
  );
  const backlog =
    workload.consumerBacklogSizeGB > 0 ? `a backlog of ${workload.consumerBacklogSizeGB} GB, ` : "";
  return [
    [
      "workload",
      `${workload.name}: ${lab.countText(topics, "topic")} of ${lab.countText(partitionsPerTopic, "partition")}`,
    ],
    ["records", `${lab.bytesText(messageSize)} each, ${rate}`],
    ["time", `${warmUp} to warm up, ${backlog}then ${test}`],
  ];
}

function periodText({
  publishRate,
  publishErrorRate,
  consumeRate,
  backlog,
  publish,
  delay,
  endToEnd,
}: lab.Period): string {
  const [published, failed, consumed] = [publishRate, publishErrorRate, consumeRate].map(
    lab.figureText,
  );
  const [publishP99, delayP99, endToEndP99] = [publish, delay, endToEnd].map((each) =>
    lab.figureText(each.quantile(0.99)),
  );

  return (
    `published ${published}/s, failed ${failed}/s, consumed ${consumed}/s, backlog ${backlog}; ` +
    `p99 in ms: publish ${publishP99}, sent late ${delayP99}, end to end ${endToEndP99}`
  );
}
