import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { startMonitor } from "@naru/monitor";
import { commands } from "../../../packages/cli/src/commands.ts";
import { parseArguments } from "../../../packages/cli/src/program.ts";
import { retryTopics } from "./application-scenarios.ts";
import {
  eventually,
  QUICK_CONSUMER,
  pollValues,
  type Scenario,
  type ScenarioContext,
} from "./scenario.ts";

/** Scenarios of the monitor and the `naru` command. */
export const toolScenarios: readonly Scenario[] = [
  { feature: "the monitor", since: "2.1", run: monitorLag },
  { feature: "`lag`", since: "2.1", run: lag },
  { feature: "`topic create`, `topic describe`, `produce`, `consume`", since: "2.1", run: topics },
  { feature: "`group list`, `group describe`", since: "2.1", run: groups },
  { feature: "`dlt`", since: "2.1", run: deadLetters },
  { feature: "`broker list`", since: "2.1", run: listBrokers },
  { feature: "`broker rebalance`", since: "2.4", run: rebalance },
];

/** Runs a command in this process, and returns its output. Throws if the command fails. */
async function naru(context: ScenarioContext, line: string, input = ""): Promise<string> {
  let [stdout, stderr] = ["", ""];
  const out = (text: string): void => void (stdout += `${text}\n`);
  const err = (text: string): void => void (stderr += `${text}\n`);
  const args = [...line.split(" "), "--bootstrap-server", context.bootstrapServers];
  const parsed = parseArguments(args, commands, { out, err });
  assert.ok(typeof parsed !== "number", stderr);

  // Imported on first use, because the module installs signal handlers.
  const { processServices } = await import("../../../packages/cli/src/process-services.ts");
  const baseServices = await processServices();
  const { logger } = context;
  const services: typeof baseServices = {
    ...baseServices,
    connect: (servers, options) => baseServices.connect(servers, { logger, ...options }),
    kafka: (servers, options) => baseServices.kafka(servers, { logger, ...options }),
  };

  const run = await parsed.command.load();
  const code = await run(parsed.options, services, {
    out,
    err,
    write: async (bytes) => void (stdout += Buffer.from(bytes).toString()),
    progress: () => {},
    isStderrTty: false,
    isInteractive: false,
    input: Readable.from([Buffer.from(input)]),
    outputEnded: new AbortController().signal,
  });
  assert.equal(code, 0, `naru ${line}: ${stdout}${stderr}`);
  return stdout;
}

async function monitorLag(context: ScenarioContext): Promise<void> {
  const { bootstrapServers, logger, name } = context;
  await context.seedGroup();

  const options = { includeGroups: [name], history: false, logger };
  await using monitor = await startMonitor({ bootstrapServers }, options);
  assert.partialDeepStrictEqual(monitor.group(name), { state: "Empty", lag: 2 });
}

async function lag(context: ScenarioContext): Promise<void> {
  await context.seedGroup();
  assert.match(await naru(context, `lag ${context.name} --once --json`), /"lag": ?2\b/);
}

async function topics(context: ScenarioContext): Promise<void> {
  const { name } = context;
  await naru(context, `topic create ${name} --config retention.ms=7654321`);
  await eventually(async () =>
    assert.match(await naru(context, `topic describe ${name}`), /7654321/),
  );

  await naru(context, `produce ${name}`, "a\nb\n");
  assert.equal(await naru(context, `consume ${name} --from-beginning --exit-at-end`), "a\nb\n");
}

async function groups(context: ScenarioContext): Promise<void> {
  const { kafka, name } = context;
  await context.seedGroup();
  await pollValues(
    kafka.consumer({ ...QUICK_CONSUMER, groupId: name, topics: [name], enableAutoCommit: false }),
    2,
  );

  assert.match(await naru(context, "group list"), new RegExp(`^${name} `, "m"));
  const described = await naru(context, `group describe ${name}`);
  assert.match(described, /Stable/i);
  assert.match(described, new RegExp(`${name} +0 +1 +2 +1 `));
}

async function deadLetters(context: ScenarioContext): Promise<void> {
  const topic = `${context.name}-dlt`;
  await retryTopics(context);
  assert.match(await naru(context, "dlt list"), new RegExp(`${topic} +1 `));
  assert.match(await naru(context, `dlt show ${topic}`), /unavailable/);

  await naru(context, `dlt redrive ${topic}`);
  assert.doesNotMatch(await naru(context, `dlt show ${topic}`), /unavailable/);
}

async function listBrokers(context: ScenarioContext): Promise<void> {
  const listed = await naru(context, "broker list");
  for (const address of context.bootstrapServers.split(","))
    assert.ok(listed.includes(address), listed);
}

async function rebalance(context: ScenarioContext): Promise<void> {
  const { admin, name } = context;
  const { nodes } = await admin.describeCluster();
  await admin.createTopic({ name, replicasAssignments: nodes.map(() => [nodes[0]!.nodeId]) });
  // Brokers apply metadata in order, so the leaders of a later topic also know this one.
  await context.createTopic(`${name}-later`);

  await naru(context, `broker rebalance ${name}`);
  await eventually(async () => {
    const { partitions } = await admin.describeTopic(name);
    assert.equal(new Set(partitions.flatMap(({ replicas }) => replicas)).size, nodes.length);
  });
}
