/** Runs the scenarios of Naru's client against other broker implementations. */
import * as fs from "node:fs";
import * as path from "node:path";
import { inspect } from "node:util";
import {
  apacheKafkaMissing,
  kafkaVersion,
  olderKafkaVersion,
} from "@naru/harness/apache-kafka/installation";
import { startKafka } from "@naru/harness/apache-kafka/server";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { RunningProcess } from "@naru/harness/processes";
import { within } from "@naru/harness/waiting";
import { clientScenarios } from "../clients/naru/scenarios.ts";
import { confluentKafka, pythonCommand } from "../runner/toolchains.ts";
import { cachedDownload, build, reportCardDirectory } from "./cached-download.ts";

const SCENARIO_LIMIT_MS = 20_000;
const ATTEMPTS_MAX = 10;
const KFAKE_VERSION = "v0.0.0-20260918054303-01f206a7e32c";
const NEEDS_4_1 = "ListConfigResources was added in Apache Kafka 4.1.";
const RESPONDS_DIFFERENTLY = "Its response to an admin request differs from Apache Kafka's.";

type Scenario = (typeof clientScenarios)[number];

interface StartedBroker extends AsyncDisposable {
  readonly bootstrap: string;
}

export interface OtherBroker {
  /** The name of its results file. */
  readonly name: string;
  readonly title: string;
  readonly need: Prerequisite;
  /**
   * Explanations for failures, keyed by a substring of the scenario name. The first match applies.
   */
  readonly reasons: Readonly<Record<string, string>>;
  start(): Promise<StartedBroker>;
}

export interface ClientResult {
  readonly passed: number;
  readonly failed: readonly string[];
  readonly wavering?: readonly string[];
}

/** Requires a build of kfake, the fake broker of franz-go. */
export const kfake = cachedDownload(`kfake-${KFAKE_VERSION}`, "go", async (cwd) => {
  fs.cpSync(path.join(reportCardDirectory, "kfake"), cwd, { recursive: true });
  await build("go", ["mod", "init", "brokers"], { cwd });
  // kfake's go.mod requires a franz-go version that is too old to build it.
  const franzGo = "github.com/twmb/franz-go";
  await build("go", ["get", `${franzGo}/pkg/kfake@${KFAKE_VERSION}`, `${franzGo}@v1.22.4`], {
    cwd,
  });
  await build("go", ["build", "-mod=mod"], { cwd });
});

function apacheKafkaOf(version: string, reasons: OtherBroker["reasons"] = {}): OtherBroker {
  const settings = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS",
    "group.initial.rebalance.delay.ms": "0",
  };
  return {
    name: `client-on-kafka-${version}`,
    title: `Apache Kafka ${version}`,
    need: { missing: () => apacheKafkaMissing(version) },
    reasons,
    start: () => startKafka({ version, format: [], settings }),
  };
}

/** Starts a program that prints its bootstrap servers as its first line. */
async function startProgram(command: string, args: readonly string[] = []): Promise<StartedBroker> {
  const child = new RunningProcess(command, args);
  return {
    bootstrap: await child.line(0),
    async [Symbol.asyncDispose]() {
      child.signal("SIGKILL");
      await child.exited;
    },
  };
}

/** Starts three kfake brokers. */
export function startKfake(): Promise<StartedBroker> {
  return startProgram(path.join(kfake.directory, "brokers"));
}

export const otherBrokers: readonly OtherBroker[] = [
  apacheKafkaOf(kafkaVersion),
  apacheKafkaOf("4.2.1"),
  apacheKafkaOf("4.1.2"),
  apacheKafkaOf("4.0.2", { "listed by type": NEEDS_4_1 }),
  apacheKafkaOf(olderKafkaVersion, {
    "listed by type": NEEDS_4_1,
    "can be set": "transaction.version was added in Apache Kafka 4.0.",
  }),
  {
    name: "client-on-kfake",
    title: "kfake of franz-go (2026-09-18)",
    need: kfake,
    reasons: { "admin: ": RESPONDS_DIFFERENTLY },
    start: startKfake,
  },
  {
    name: "client-on-librdkafka-mock",
    title: "the mock broker of librdkafka 2.16.1",
    need: confluentKafka,
    reasons: {
      "transaction.version":
        "It has no feature levels or controller, returns aborted records, does not fence producers, and writes markers without a CRC.",
      "was polled":
        "It advertises JoinGroup version 6 but cannot parse it, so classic groups cannot form.",
      "": "The scenario needs a controller or admin requests, which it lacks.",
    },
    start: () =>
      startProgram(pythonCommand, [
        path.join(reportCardDirectory, "librdkafka-mock", "brokers.py"),
      ]),
  },
];

/**
 * Runs the scenarios and prints each result. A failure that is not in `before` is retried on new
 * brokers, and is reported as flaky if it then passes.
 */
export async function runClientScenarios(
  broker: OtherBroker,
  before: ClientResult | undefined,
): Promise<ClientResult> {
  const failing = await failingScenarios(clientScenarios, broker);
  const failed: string[] = [];
  const wavering: string[] = [];
  for (const scenario of failing) {
    const isNew = before?.failed.includes(scenario.name) === false;
    (isNew && (await passesOnRetry(scenario, broker)) ? wavering : failed).push(scenario.name);
  }
  return { passed: clientScenarios.length - failing.length, failed, wavering };
}

async function passesOnRetry(scenario: Scenario, broker: OtherBroker): Promise<boolean> {
  for (let attempts = 0; attempts < ATTEMPTS_MAX; attempts += 1)
    if ((await failingScenarios([scenario], broker)).length === 0) return true;
  return false;
}

async function failingScenarios(
  scenarios: readonly Scenario[],
  broker: OtherBroker,
): Promise<Scenario[]> {
  await using started = await broker.start();
  const failing = [];
  for (const scenario of scenarios) {
    const { name, run } = scenario;
    try {
      await within(name, SCENARIO_LIMIT_MS, run(started.bootstrap));
      console.log(`  passed ${name}`);
    } catch (error) {
      failing.push(scenario);
      console.log(
        `  FAILED ${name}\n    ${inspect(error).split("\n").slice(0, 12).join("\n    ")}`,
      );
    }
  }
  return failing;
}
