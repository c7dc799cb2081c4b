import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import { BROKER, clientOn, startBrokerOn } from "../client/simulated-cluster.ts";
import { LagStage } from "./lag-stage.ts";

/** Runs a program beside a broker in simulated time, with a stage named `orders`. */
export async function onSimulatedStage(
  program: (stage: LagStage, sim: SimulatedRuntime) => Promise<void>,
): Promise<void> {
  const sim = simulatedRuntime({ seed: 1 });
  await sim.run(async () => {
    await startBrokerOn(sim.node(BROKER), {
      "offsets.topic.num.partitions": 2,
      "transaction.state.log.num.partitions": 1,
      "group.initial.rebalance.delay.ms": 0,
    });
    await using stage = new LagStage(clientOn(sim.node("client")), "orders");
    await program(stage, sim);
  });
}
