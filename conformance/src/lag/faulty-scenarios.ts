import type { Behaviour } from "./members.ts";
import { EARLIEST, type LagScenario, type LagScenarios } from "./scenario.ts";
import { FIX_MINUTE } from "./trace.ts";

const QUIET_RATES = [0.1, 0.1, 0.1];

function slowConsumer(behaviour: Behaviour): LagScenario {
  return {
    actualCause: "slow",
    async run(stage) {
      await stage.setTraffic(QUIET_RATES);
      stage.startMembers(1, { handlerMs: 200, ...behaviour });
      await stage.waitForFaultTime();
      await stage.setTraffic([2.5, 2.5, 2.5]);
      await stage.send([700, 700, 700]);
      await stage.waitForFixTime();
      stage.startMembers(2, { handlerMs: 200, ...behaviour });
    },
  };
}

function badRecord(members: number, behaviour: Behaviour): LagScenario {
  return {
    actualCause: "badRecord",
    async run(stage) {
      await stage.setTraffic([1, 1, 1]);
      stage.startMembers(members, behaviour);
      await stage.waitForFaultTime();
      await stage.send([0, 1], { value: "bad" });
      await stage.waitForFixTime();
      stage.redeploy(members);
    },
  };
}

function timeout(
  records: number,
  behaviour: Behaviour,
  config: Record<string, string>,
): LagScenario {
  return {
    actualCause: "timeout",
    async run(stage) {
      await stage.setTraffic([1]);
      stage.startMembers(1);
      await stage.waitUntilMinute(1.2);
      await stage.setTraffic([0]);
      await stage.waitUntilMinute(1.5);
      stage.stop();
      await stage.waitForFaultTime();
      await stage.send([records]);
      stage.startMembers(1, behaviour);
      await stage.waitForFixTime();
      stage.redeploy(1, { ...behaviour, config });
    },
  };
}

export const faultyScenarios: LagScenarios = {
  "slow-consumer": slowConsumer({}),
  "slow-consumer-commits-each": slowConsumer({ commitPlus: 1 }),

  "handler-hangs": badRecord(1, { onBad: "hang" }),
  // librdkafka commits the record that it hangs on, so the next member recovers by itself.
  "one-of-three-hangs": { ...badRecord(3, { onBad: "hang" }), clients: ["java", "kafkajs"] },
  "handler-throws": { ...badRecord(1, { onBad: "crash" }), clients: ["java", "kafkajs"] },
  "one-of-three-throws": { ...badRecord(3, { onBad: "crash" }), clients: ["kafkajs"] },
  "crashes-before-commit": {
    ...badRecord(1, { onBad: "crash", commitPlus: 1 }),
    clients: ["librdkafka"],
  },
  "retries-forever": { ...badRecord(1, { onBad: "retry" }), clients: ["java", "librdkafka"] },

  "batch-exceeds-poll-interval": {
    ...timeout(2_000, { handlerMs: 700 }, { "max.poll.records": "50" }),
    clients: ["java"],
  },
  "record-exceeds-poll-interval": {
    ...timeout(10, { handlerMs: 310_000, commitPlus: 1 }, { "max.poll.interval.ms": "900000" }),
    clients: ["librdkafka"],
  },
  "record-exceeds-session-timeout": {
    ...timeout(5, { handlerMs: 40_000 }, { "session.timeout.ms": "120000" }),
    clients: ["kafkajs"],
  },

  "stuck-before-first-commit": {
    actualCause: "badRecord",
    async run(stage) {
      await stage.setTraffic([1, 0]);
      stage.startMembers(2, { ...EARLIEST, onBad: "retry", commitPlus: 1 });
      await stage.waitForFaultTime();
      await stage.send([0, 1], { value: "bad" });
      await stage.setTraffic([1, 1]);
      await stage.waitForFixTime();
      stage.redeploy(2, EARLIEST);
    },
  },

  "commits-without-adding-one": {
    actualCause: "offByOne",
    async run(stage) {
      await stage.setTraffic([1, 1, 1]);
      stage.startMembers(1, { commitPlus: 0 });
      await stage.waitForFaultTime();
      await stage.setTraffic([0, 0, 0]);
      await stage.waitForFixTime();
      stage.redeploy(1, { commitPlus: 1 });
    },
  },

  "never-commits": {
    actualCause: "noCommits",
    clients: ["librdkafka"],
    async run(stage) {
      await stage.setTraffic([1, 1]);
      stage.startMembers(1, { config: { "enable.auto.commit": "false" } });
      await stage.waitForFixTime();
      stage.redeploy(1);
    },
  },

  "one-of-two-services-stops": {
    actualCause: "stopped",
    clients: ["java", "librdkafka"],
    async run(stage) {
      await stage.setTraffic([1, 1]);
      await stage.setTraffic([1, 1], stage.secondTopic);
      stage.startMembers(1, { topic: stage.secondTopic });
      stage.startMembers(1);
      await stage.waitForFaultTime();
      stage.stop(1);
      await stage.waitForFixTime();
      stage.startMembers(1, { topic: stage.secondTopic });
    },
  },

  "all-members-stop": {
    actualCause: "stopped",
    async run(stage) {
      await stage.setTraffic([1, 1, 1]);
      stage.startMembers(2);
      await stage.waitForFaultTime();
      stage.stop();
      await stage.waitForFixTime();
      stage.startMembers(2);
    },
  },

  "hot-partition": {
    actualCause: "hotPartition",
    async run(stage) {
      await stage.setTraffic(QUIET_RATES);
      stage.startMembers(3, { handlerMs: 200 });
      await stage.waitForFaultTime();
      await stage.setTraffic([0.5, 8, 0.5]);
      await stage.waitForFixTime();
      await stage.setTraffic([3, 3, 3]);
    },
  },

  "slow-member": {
    actualCause: "slowMember",
    async run(stage) {
      await stage.setTraffic(QUIET_RATES);
      stage.startMembers(1, { handlerMs: 400 });
      stage.startMembers(2, { handlerMs: 50 });
      await stage.waitForFaultTime();
      await stage.setTraffic([5, 5, 5]);
      await stage.waitForFixTime();
      stage.stop(1);
      stage.startMembers(1, { handlerMs: 50 });
    },
  },

  "too-few-partitions": {
    actualCause: "tooFewPartitions",
    clients: ["java", "librdkafka"],
    async run(stage) {
      await stage.setTraffic([0.1, 0.1]);
      stage.startMembers(5, { handlerMs: 200 });
      await stage.waitForFaultTime();
      await stage.setTraffic([7.5, 7.5]);
      await stage.waitForFixTime();
      await stage.setTraffic([3, 3, 3, 3, 3]);
      stage.redeploy(5, { ...EARLIEST, handlerMs: 200 });
    },
  },

  "members-keep-restarting": {
    actualCause: "restarts",
    clients: ["java", "librdkafka"],
    async run(stage) {
      await stage.setTraffic([2, 2, 2]);
      stage.startMembers(1, { handlerMs: 100 });
      for (let minute = 2; minute < FIX_MINUTE; minute += 1) {
        await stage.waitUntilMinute(minute);
        stage.stop();
        await stage.waitUntilMinute(minute + 0.6);
        stage.startMembers(1, { handlerMs: 100 });
      }
    },
  },

  "open-transaction": {
    actualCause: "openTransaction",
    clients: ["librdkafka", "kafkajs"],
    async run(stage) {
      await stage.setTraffic([1, 1]);
      stage.startMembers(1);
      await stage.waitForFaultTime();
      const transaction = await stage.kafka
        .producer({ transactionalId: stage.groupId, transactionTimeoutMs: 900_000 })
        .beginTransaction();
      await transaction.send({ topic: stage.groupId, partition: 0, value: "good" });
      await stage.waitForFixTime();
      await transaction.commit();
    },
  },

  "retention-deletes-the-backlog": {
    actualCause: "retention",
    clients: ["java"],
    async run(stage) {
      await stage.setTraffic([1]);
      await stage.configure({ "retention.ms": "120000", "segment.ms": "30000" });
      stage.startMembers(1);
      await stage.waitForFaultTime();
      stage.stop();
      await stage.waitForFixTime();
      await stage.configure({ "retention.ms": "604800000" });
      stage.startMembers(1, EARLIEST);
    },
  },
};
