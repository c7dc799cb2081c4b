import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import type { Imitation } from "@naru/harness/simulation/imitated-brokers";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { LagFixture } from "./lag-fixture.ts";

/** Runs a test against a broker in simulated time, with a fixture named `orders`. */
export async function withSimulatedFixture(
  program: (fixture: LagFixture, sim: SimulatedRuntime) => Promise<void>,
  imitation?: Imitation,
  brokerConfig: Record<string, string | number> = {},
): Promise<void> {
  const sim = simulatedRuntime({ seed: 1 });
  await sim.run(async () => {
    await startBrokerOn(
      sim.node(BROKER),
      {
        "offsets.topic.num.partitions": 2,
        "transaction.state.log.num.partitions": 1,
        "group.initial.rebalance.delay.ms": 0,
        ...brokerConfig,
      },
      imitation,
    );
    await using fixture = new LagFixture(clientOn(sim.node("client")), "orders");
    await program(fixture, sim);
  });
}
