import { WRITE_BACK_MS, type BrokerSettings, type FailureStage } from "@naru/lab/tools";
import { startCluster, type ClusterNode } from "@naru/testing";

/** Time for the brokers to discover each other. */
const SETTLE_MS = 1_000;
/** Time for a connection reset to cross the simulated network. */
const RESET_MS = 10;

/**
 * Creates a stage that runs each failure on three new brokers in virtual time, with Kafka's
 * timeouts and a model of Linux write-back.
 */
export function simulatedStage(baseSettings: BrokerSettings): FailureStage {
  return {
    isSimulated: true,
    impossible: {},
    async run({ seed, brokerSettings }, program) {
      const config = { ...baseSettings, ...brokerSettings };
      // The cluster holds only memory, so it does not need to be closed.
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
            // Reset the connections first. Otherwise clients would wait for request.timeout.ms,
            // which would mask the effect of the topic's settings.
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
