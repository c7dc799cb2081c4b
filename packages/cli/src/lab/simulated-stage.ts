import { WRITE_BACK_MS, type BrokerSettings, type FailureStage } from "@naru/lab/tools";
import { startCluster, type ClusterNode } from "@naru/testing";

/** Time for each broker to learn of the others. */
const SETTLE_MS = 1_000;
/** Time for a reset to cross the simulated network. */
const RESET_MS = 10;

/** Each failure on three new brokers in virtual time, with Kafka's time-outs and Linux's disks. */
export function simulatedStage(rules: BrokerSettings): FailureStage {
  return {
    isSimulated: true,
    impossible: {},
    async run({ seed, brokerSettings }, program) {
      const config = { ...rules, ...brokerSettings };
      // It holds nothing but memory, so it is not closed.
      const cluster = await startCluster({
        time: "virtual",
        seed,
        config,
        writeBackMs: WRITE_BACK_MS,
      });
      const broker = (id: number): ClusterNode => cluster.brokers[id - 1]!;
      const runtime = cluster.runtime("lab");
      await cluster.advance(SETTLE_MS);
      return cluster.run(() =>
        program({
          access: { bootstrapServers: cluster.bootstrapServers },
          runtime,
          kill: (id) => broker(id).kill(),
          stop: (id) => broker(id).stop(),
          async losePower(id) {
            // Its connections are reset first. Clients that heard nothing would wait for
            // request.timeout.ms, and that would hide what the topic's settings change.
            await broker(id).kill();
            await runtime.clock.after(RESET_MS);
            await broker(id).losePower();
          },
          start: (id) => broker(id).start(),
          clientMachine: (name) => cluster.clientMachine(name),
        }),
      );
    },
  };
}
