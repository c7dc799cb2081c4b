// The same faults with other sizes, protocols and settings, and in combination.
import type { Behaviour, Client } from "./members.ts";
import { EARLIEST, type Situation, type Situations } from "./situation.ts";

const KIP_848 = { config: { "group.protocol": "consumer" } };

function evenRates(length: number, rate: number): number[] {
  return Array.from({ length }, () => rate);
}

function overload(clients: Client[], partitions: number, behaviour: Behaviour): Situation {
  return {
    truth: "slow",
    clients,
    async run(stage) {
      await stage.traffic(evenRates(partitions, 0.1));
      stage.start(2, { handlerMs: 250, ...behaviour });
      await stage.fault();
      await stage.traffic(evenRates(partitions, 13 / partitions));
      await stage.fix();
      stage.start(partitions - 2, { handlerMs: 250, ...behaviour });
    },
  };
}

function failing(clients: Client[], bad: number[], behaviour: Behaviour, rate = 0.5): Situation {
  return {
    truth: behaviour.onBad === "crash" ? "crashLoop" : "badRecord",
    clients,
    async run(stage) {
      await stage.traffic(evenRates(bad.length, rate));
      stage.start(2, behaviour);
      await stage.at(4.3);
      await stage.send(bad, { value: "bad" });
      await stage.fix();
      stage.redeploy(2, { config: behaviour.config ?? {} });
    },
  };
}

export const variantSituations: Situations = {
  "two-slow-members": overload(["java", "librdkafka", "kafkajs"], 6, {}),
  "two-slow-members-kip-848": overload(["java", "librdkafka"], 5, KIP_848),

  "dependency-down": failing(["java", "kafkajs"], [1, 1, 1, 1], { onBad: "retry" }),
  "bad-record-on-quiet-topic": failing(["java", "kafkajs"], [0, 1], { onBad: "retry" }, 1 / 100),
  "crash-with-long-backoff": failing(["java"], [0, 0, 1], { onBad: "crash", restartMs: 90_000 }),
  "hang-kip-848": failing(["java"], [1, 0, 0, 0], { onBad: "hang", ...KIP_848 }),

  "short-poll-interval": {
    truth: "timeout",
    clients: ["java"],
    async run(stage) {
      const config = { "max.poll.interval.ms": "20000" };
      await stage.traffic(evenRates(4, 0.5));
      stage.start(2, { handlerMs: 100, config });
      await stage.fault();
      await stage.send(evenRates(4, 900));
      await stage.fix();
      stage.redeploy(2, { handlerMs: 100, config: { ...config, "max.poll.records": "50" } });
    },
  },

  "off-by-one-with-mixed-traffic": {
    truth: "offByOne",
    clients: ["librdkafka", "kafkajs"],
    async run(stage) {
      await stage.traffic([1, 1, 1, 1]);
      stage.start(2, { commitPlus: 0 });
      await stage.fault();
      await stage.traffic([0.1, 1 / 230, 0, 0]);
      await stage.fix();
      stage.redeploy(2, { commitPlus: 1 });
    },
  },

  "service-stops-kip-848": {
    truth: "stopped",
    clients: ["java"],
    async run(stage) {
      await stage.traffic([3]);
      await stage.traffic(evenRates(4, 0.05), stage.secondTopic);
      stage.start(2, { topic: stage.secondTopic, ...KIP_848 });
      stage.start(1, KIP_848);
      await stage.at(6);
      stage.stop(2);
      await stage.fix();
      stage.start(2, { topic: stage.secondTopic, ...KIP_848 });
    },
  },

  "range-assignor-with-two-topics": {
    truth: "unevenAssignment",
    clients: ["librdkafka"],
    async run(stage) {
      const behaviour = { topic: `${stage.groupId},${stage.secondTopic}`, handlerMs: 200 };
      await stage.traffic([3.5]);
      await stage.traffic([3.5], stage.secondTopic);
      stage.start(2, behaviour);
      await stage.fix();
      const config = { "partition.assignment.strategy": "roundrobin" };
      stage.redeploy(2, { ...behaviour, config });
    },
  },

  "hot-partition-of-six": {
    truth: "hotPartition",
    clients: ["java", "librdkafka"],
    async run(stage) {
      await stage.traffic([0.4, 0.4, 0.4, 0.4, 14, 0.4]);
      stage.start(3, { handlerMs: 100 });
      await stage.fix();
      await stage.traffic(evenRates(6, 16 / 6));
    },
  },

  "slow-member-after-deployment": {
    truth: "slowMember",
    clients: ["librdkafka", "kafkajs"],
    async run(stage) {
      await stage.traffic(evenRates(6, 2));
      stage.start(3);
      await stage.at(3);
      stage.stop(1);
      stage.start(1, { handlerMs: 450 });
      await stage.fix();
      stage.redeploy(3);
    },
  },

  "new-group-reads-history": {
    truth: "healthy",
    async run(stage) {
      await stage.traffic(evenRates(4, 0));
      await stage.send(evenRates(4, 1_500), { ageMs: 7_200_000 });
      await stage.traffic(evenRates(4, 0.2));
      await stage.at(2);
      stage.start(1, { ...EARLIEST, handlerMs: 120 });
    },
  },

  "periodic-bursts": {
    truth: "healthy",
    clients: ["java", "kafkajs"],
    async run(stage) {
      await stage.traffic([0, 0]);
      stage.start(1, { handlerMs: 200 });
      for (const minute of [2, 6, 10, 14, 18]) {
        await stage.at(minute);
        await stage.send([200, 200]);
      }
    },
  },
};
