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
    async run(fixture) {
      await fixture.setTraffic(evenRates(partitions, 0.1));
      fixture.startMembers(2, { handlerMs: 250, ...behaviour });
      await fixture.waitForFaultTime();
      await fixture.setTraffic(evenRates(partitions, 13 / partitions));
      await fixture.waitForFixTime();
      fixture.startMembers(partitions - 2, { handlerMs: 250, ...behaviour });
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
    async run(fixture) {
      await fixture.setTraffic(evenRates(badCounts.length, rate));
      fixture.startMembers(2, behaviour);
      await fixture.waitUntilMinute(4.3);
      await fixture.send(badCounts, { value: "bad" });
      await fixture.waitForFixTime();
      fixture.redeploy(2, { config: behaviour.config ?? {} });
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
    async run(fixture) {
      const config = { "max.poll.interval.ms": "20000" };
      await fixture.setTraffic(evenRates(4, 0.5));
      fixture.startMembers(2, { handlerMs: 100, config });
      await fixture.waitForFaultTime();
      await fixture.send(evenRates(4, 900));
      await fixture.waitForFixTime();
      fixture.redeploy(2, { handlerMs: 100, config: { ...config, "max.poll.records": "50" } });
    },
  },

  "off-by-one-with-mixed-traffic": {
    actualCause: "offByOne",
    clients: ["librdkafka", "kafkajs"],
    async run(fixture) {
      await fixture.setTraffic([1, 1, 1, 1]);
      fixture.startMembers(2, { commitPlus: 0 });
      await fixture.waitForFaultTime();
      await fixture.setTraffic([0.1, 1 / 230, 0, 0]);
      await fixture.waitForFixTime();
      fixture.redeploy(2, { commitPlus: 1 });
    },
  },

  "service-stops-kip-848": {
    actualCause: "stopped",
    clients: ["java"],
    async run(fixture) {
      await fixture.setTraffic([3]);
      await fixture.setTraffic(evenRates(4, 0.05), fixture.secondTopic);
      fixture.startMembers(2, { topic: fixture.secondTopic, ...KIP_848 });
      fixture.startMembers(1, KIP_848);
      await fixture.waitUntilMinute(6);
      fixture.stop(2);
      await fixture.waitForFixTime();
      fixture.startMembers(2, { topic: fixture.secondTopic, ...KIP_848 });
    },
  },

  "range-assignor-with-two-topics": {
    actualCause: "unevenAssignment",
    clients: ["librdkafka"],
    async run(fixture) {
      const behaviour = { topic: `${fixture.groupId},${fixture.secondTopic}`, handlerMs: 200 };
      await fixture.setTraffic([3.5]);
      await fixture.setTraffic([3.5], fixture.secondTopic);
      fixture.startMembers(2, behaviour);
      await fixture.waitForFixTime();
      const config = { "partition.assignment.strategy": "roundrobin" };
      fixture.redeploy(2, { ...behaviour, config });
    },
  },

  "hot-partition-of-six": {
    actualCause: "hotPartition",
    clients: ["java", "librdkafka"],
    async run(fixture) {
      await fixture.setTraffic([0.4, 0.4, 0.4, 0.4, 14, 0.4]);
      fixture.startMembers(3, { handlerMs: 100 });
      await fixture.waitForFixTime();
      await fixture.setTraffic(evenRates(6, 16 / 6));
    },
  },

  "slow-member-after-deployment": {
    actualCause: "slowMember",
    clients: ["librdkafka", "kafkajs"],
    async run(fixture) {
      await fixture.setTraffic(evenRates(6, 2));
      fixture.startMembers(3);
      await fixture.waitUntilMinute(3);
      fixture.stop(1);
      fixture.startMembers(1, { handlerMs: 450 });
      await fixture.waitForFixTime();
      fixture.redeploy(3);
    },
  },

  "new-group-reads-history": {
    actualCause: "healthy",
    async run(fixture) {
      await fixture.setTraffic(evenRates(4, 0));
      await fixture.send(evenRates(4, 1_500), { ageMs: 7_200_000 });
      await fixture.setTraffic(evenRates(4, 0.2));
      await fixture.waitUntilMinute(2);
      fixture.startMembers(1, { ...EARLIEST, handlerMs: 120 });
    },
  },

  "periodic-bursts": {
    actualCause: "healthy",
    clients: ["java", "kafkajs"],
    async run(fixture) {
      await fixture.setTraffic([0, 0]);
      fixture.startMembers(1, { handlerMs: 200 });
      for (const minute of [2, 6, 10, 14, 18]) {
        await fixture.waitUntilMinute(minute);
        await fixture.send([200, 200]);
      }
    },
  },
};
