import { startBroker } from "@naru/broker";
import { Kafka, type ConsumerKeyOptions } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { ledgerScenarios } from "../../../../packages/listener/test/ledger-scenarios.ts";
import { listenerScenarios } from "../../../../packages/listener/test/scenarios.ts";
import { ScenarioContext } from "../../../../packages/listener/test/scenario-context.ts";
import { transactionScenarios } from "../../../../packages/listener/test/transaction-scenarios.ts";
import { bothTargets, type Check, type Suite } from "../../runner/suite.ts";

/** The shortest timeout that is reliable on a busy machine. `LONG_MS` must exceed it. */
const LIMIT_MS = 6_000;
const LONG_MS = 7_000;
const HEARTBEAT_MS = 1_000;

const settings = {
  "group.initial.rebalance.delay.ms": "0",
  "group.consumer.min.session.timeout.ms": String(LIMIT_MS),
  "group.consumer.session.timeout.ms": String(LIMIT_MS),
  "group.consumer.min.heartbeat.interval.ms": String(HEARTBEAT_MS),
  "group.consumer.heartbeat.interval.ms": String(HEARTBEAT_MS),
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "1000",
};
const optionsByProtocol: Readonly<Record<string, ConsumerKeyOptions>> = {
  classic: {
    sessionTimeoutMs: LIMIT_MS,
    heartbeatIntervalMs: HEARTBEAT_MS,
    maxPollIntervalMs: LIMIT_MS,
  },
  consumer: { groupProtocol: "consumer", maxPollIntervalMs: LIMIT_MS },
};

/** Runs the same `@naru/listener` scenarios against every broker. */
export const listener: Suite = {
  name: "listener",
  about: "@naru/listener scenarios on Naru in memory and on disk, and on Apache Kafka",
  targets: bothTargets,
  needs: [],
  async run({ target, check }) {
    {
      await using broker = await target.start({ settings });
      await runAll(broker.bootstrap, check);
    }
    if (target.name !== "naru") return;
    await using inMemory = await startBroker({ memory: true, config: settings });
    await runAll(inMemory.bootstrapServers, (name, body) => check(`${name}, in memory`, body));
  },
};

const scenarios = [...listenerScenarios, ...transactionScenarios, ...ledgerScenarios];

/** Runs all scenarios concurrently, because they spend most of their time waiting. */
async function runAll(bootstrapServers: string, check: Check): Promise<void> {
  const checks: Promise<void>[] = [];
  for (const [protocol, consumer] of Object.entries(optionsByProtocol)) {
    for (const [index, { name, run }] of scenarios.entries()) {
      const connect = (): Kafka => new Kafka({ bootstrapServers, logger: silentLogger });
      const options = {
        name: `${protocol}-${index}`,
        connect,
        consumer,
        beyondTimeoutsMs: LONG_MS,
      };
      checks.push(
        check(`${name}, with the ${protocol} protocol`, async () => {
          await using fixture = new ScenarioContext(options);
          await run(fixture);
        }),
      );
    }
  }
  await Promise.all(checks);
}
