// Runs the scenarios in virtual time. The conformance suite "listener" runs them on Apache Kafka.
import { test } from "node:test";
import type { ConsumerKeyOptions } from "@naru/client";
import { withSimulatedBroker, clientOn } from "@naru/harness/simulation/simulated-broker";
import { sample } from "@naru/harness/test-size";
import { ledgerScenarios } from "./ledger-scenarios.ts";
import { listenerScenarios } from "./scenarios.ts";
import { ScenarioContext } from "./scenario-context.ts";
import { transactionScenarios } from "./transaction-scenarios.ts";

const memberships: Readonly<Record<string, ConsumerKeyOptions>> = {
  "the classic protocol": {},
  "the consumer protocol": { groupProtocol: "consumer" },
};
/** Twice as long as `max.poll.interval.ms`. */
const LONG_MS = 600_000;
const scenarios = [...listenerScenarios, ...transactionScenarios, ...ledgerScenarios];

for (const [kind, consumer] of Object.entries(memberships)) {
  for (const { name, run } of sample(scenarios, 4)) {
    test(`${name}, with ${kind}`, () =>
      withSimulatedBroker(1, async (sim) => {
        let processes = 0;
        const connect = (): ReturnType<typeof clientOn> => {
          processes += 1;
          return clientOn(sim.node(`process ${processes}`));
        };
        await using fixture = new ScenarioContext({
          name: "s",
          connect,
          consumer,
          beyondTimeoutsMs: LONG_MS,
        });
        await run(fixture);
      }));
  }
}
