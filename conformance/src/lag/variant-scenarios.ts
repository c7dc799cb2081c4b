// The same faults with other sizes, protocols and settings, and in combination.
import type { Behaviour, Client } from "./members.ts";
import { EARLIEST, type LagScenario, type LagScenarios } from "./scenario.ts";

const KIP_848 = { config: { "group.protocol": "consumer" } };

function evenRates(length: number, rate: number): number[] {
  return Array.from({ length }, () => rate);
}

function overloadScenario(
  clients: Client[],
  partitions: number,
  behaviour: Behaviour,
): LagScenario {
  return {
    actualCause: "slow",
    clients,
    async run(stage) {
      await stage.setTraffic(evenRates(partitions, 0.1));
      stage.startMembers(2, { handlerMs: 250, ...behaviour });
      await stage.waitForFaultTime();
      await stage.setTraffic(evenRates(partitions, 13 / partitions));
      await stage.waitForFixTime();
      stage.startMembers(partitions - 2, { handlerMs: 250, ...behaviour });
    },
  };
}

function badRecordScenario(
  clients: Client[],
  badCounts: number[],
  behaviour: Behaviour,
  rate = 0.5,
): LagScenario {
  return {
    actualCause: behaviour.onBad === "crash" ? "crashLoop" : "badRecord",
    clients,
    async run(stage) {
      await stage.setTraffic(evenRates(badCounts.length, rate));
      stage.startMembers(2, behaviour);
      await stage.waitUntilMinute(4.3);
      await stage.send(badCounts, { value: "bad" });
      await stage.waitForFixTime();
      stage.redeploy(2, { config: behaviour.config ?? {} });
    },
  };
}

export const variantScenarios: LagScenarios = {
  "two-slow-members": overloadScenario(["java", "librdkafka", "kafkajs"], 6, {}),
  "two-slow-members-kip-848": overloadScenario(["java", "librdkafka"], 5, KIP_848),

  "dependency-down": badRecordScenario(["java", "kafkajs"], [1, 1, 1, 1], { onBad: "retry" }),
  "bad-record-on-quiet-topic": badRecordScenario(
    ["java", "kafkajs"],
    [0, 1],
    { onBad: "retry" },
    1 / 100,
  ),
  "crash-with-long-backoff": badRecordScenario(["java"], [0, 0, 1], {
    onBad: "crash",
    restartMs: 90_000,
  }),
  "hang-kip-848": badRecordScenario(["java"], [1, 0, 0, 0], { onBad: "hang", ...KIP_848 }),

  "short-poll-interval": {
    actualCause: "timeout",
    clients: ["java"],
    async run(stage) {
      const config = { "max.poll.interval.ms": "20000" };
      await stage.setTraffic(evenRates(4, 0.5));
      stage.startMembers(2, { handlerMs: 100, config });
      await stage.waitForFaultTime();
      await stage.send(evenRates(4, 900));
      await stage.waitForFixTime();
      stage.redeploy(2, { handlerMs: 100, config: { ...config, "max.poll.records": "50" } });
    },
  },

  "off-by-one-with-mixed-traffic": {
    actualCause: "offByOne",
    clients: ["librdkafka", "kafkajs"],
    async run(stage) {
      await stage.setTraffic([1, 1, 1, 1]);
      stage.startMembers(2, { commitPlus: 0 });
      await stage.waitForFaultTime();
      await stage.setTraffic([0.1, 1 / 230, 0, 0]);
      await stage.waitForFixTime();
      stage.redeploy(2, { commitPlus: 1 });
    },
  },

  "service-stops-kip-848": {
    actualCause: "stopped",
    clients: ["java"],
    async run(stage) {
      await stage.setTraffic([3]);
      await stage.setTraffic(evenRates(4, 0.05), stage.secondTopic);
      stage.startMembers(2, { topic: stage.secondTopic, ...KIP_848 });
      stage.startMembers(1, KIP_848);
      await stage.waitUntilMinute(6);
      stage.stop(2);
      await stage.waitForFixTime();
      stage.startMembers(2, { topic: stage.secondTopic, ...KIP_848 });
    },
  },

  "range-assignor-with-two-topics": {
    actualCause: "unevenAssignment",
    clients: ["librdkafka"],
    async run(stage) {
      const behaviour = { topic: `${stage.groupId},${stage.secondTopic}`, handlerMs: 200 };
      await stage.setTraffic([3.5]);
      await stage.setTraffic([3.5], stage.secondTopic);
      stage.startMembers(2, behaviour);
      await stage.waitForFixTime();
      const config = { "partition.assignment.strategy": "roundrobin" };
      stage.redeploy(2, { ...behaviour, config });
    },
  },

  "hot-partition-of-six": {
    actualCause: "hotPartition",
    clients: ["java", "librdkafka"],
    async run(stage) {
      await stage.setTraffic([0.4, 0.4, 0.4, 0.4, 14, 0.4]);
      stage.startMembers(3, { handlerMs: 100 });
      await stage.waitForFixTime();
      await stage.setTraffic(evenRates(6, 16 / 6));
    },
  },

  "slow-member-after-deployment": {
    actualCause: "slowMember",
    clients: ["librdkafka", "kafkajs"],
    async run(stage) {
      await stage.setTraffic(evenRates(6, 2));
      stage.startMembers(3);
      await stage.waitUntilMinute(3);
      stage.stop(1);
      stage.startMembers(1, { handlerMs: 450 });
      await stage.waitForFixTime();
      stage.redeploy(3);
    },
  },

  "new-group-reads-history": {
    actualCause: "healthy",
    async run(stage) {
      await stage.setTraffic(evenRates(4, 0));
      await stage.send(evenRates(4, 1_500), { ageMs: 7_200_000 });
      await stage.setTraffic(evenRates(4, 0.2));
      await stage.waitUntilMinute(2);
      stage.startMembers(1, { ...EARLIEST, handlerMs: 120 });
    },
  },

  "periodic-bursts": {
    actualCause: "healthy",
    clients: ["java", "kafkajs"],
    async run(stage) {
      await stage.setTraffic([0, 0]);
      stage.startMembers(1, { handlerMs: 200 });
      for (const minute of [2, 6, 10, 14, 18]) {
        await stage.waitUntilMinute(minute);
        await stage.send([200, 200]);
      }
    },
  },
};
