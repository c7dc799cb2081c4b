import type { Behaviour } from "./members.ts";
import { EARLIEST, type LagScenario, type LagScenarios } from "./scenario.ts";
import { FIX_MINUTE } from "./trace.ts";

const QUIET_RATES = [0.1, 0.1, 0.1];

function slowConsumer(behaviour: Behaviour): LagScenario {
  return {
    actualCause: "slow",
    async run(fixture) {
      await fixture.setTraffic(QUIET_RATES);
      fixture.startMembers(1, { handlerMs: 200, ...behaviour });
      await fixture.waitForFaultTime();
      await fixture.setTraffic([2.5, 2.5, 2.5]);
      await fixture.send([700, 700, 700]);
      await fixture.waitForFixTime();
      fixture.startMembers(2, { handlerMs: 200, ...behaviour });
    },
  };
}

function badRecord(members: number, behaviour: Behaviour): LagScenario {
  return {
    actualCause: "badRecord",
    async run(fixture) {
      await fixture.setTraffic([1, 1, 1]);
      fixture.startMembers(members, behaviour);
      await fixture.waitForFaultTime();
      await fixture.send([0, 1], { value: "bad" });
      await fixture.waitForFixTime();
      fixture.redeploy(members);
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
    async run(fixture) {
      await fixture.setTraffic([1]);
      fixture.startMembers(1);
      await fixture.waitUntilMinute(1.2);
      await fixture.setTraffic([0]);
      await fixture.waitUntilMinute(1.5);
      fixture.stop();
      await fixture.waitForFaultTime();
      await fixture.send([records]);
      fixture.startMembers(1, behaviour);
      await fixture.waitForFixTime();
      fixture.redeploy(1, { ...behaviour, config });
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
    async run(fixture) {
      await fixture.setTraffic([1, 0]);
      fixture.startMembers(2, { ...EARLIEST, onBad: "retry", commitPlus: 1 });
      await fixture.waitForFaultTime();
      await fixture.send([0, 1], { value: "bad" });
      await fixture.setTraffic([1, 1]);
      await fixture.waitForFixTime();
      fixture.redeploy(2, EARLIEST);
    },
  },

  "commits-without-adding-one": {
    actualCause: "offByOne",
    async run(fixture) {
      await fixture.setTraffic([1, 1, 1]);
      fixture.startMembers(1, { commitPlus: 0 });
      await fixture.waitForFaultTime();
      await fixture.setTraffic([0, 0, 0]);
      await fixture.waitForFixTime();
      fixture.redeploy(1, { commitPlus: 1 });
    },
  },

  "never-commits": {
    actualCause: "noCommits",
    clients: ["librdkafka"],
    async run(fixture) {
      await fixture.setTraffic([1, 1]);
      fixture.startMembers(1, { config: { "enable.auto.commit": "false" } });
      await fixture.waitForFixTime();
      fixture.redeploy(1);
    },
  },

  "one-of-two-services-stops": {
    actualCause: "stopped",
    clients: ["java", "librdkafka"],
    async run(fixture) {
      await fixture.setTraffic([1, 1]);
      await fixture.setTraffic([1, 1], fixture.secondTopic);
      fixture.startMembers(1, { topic: fixture.secondTopic });
      fixture.startMembers(1);
      await fixture.waitForFaultTime();
      fixture.stop(1);
      await fixture.waitForFixTime();
      fixture.startMembers(1, { topic: fixture.secondTopic });
    },
  },

  "all-members-stop": {
    actualCause: "stopped",
    async run(fixture) {
      await fixture.setTraffic([1, 1, 1]);
      fixture.startMembers(2);
      await fixture.waitForFaultTime();
      fixture.stop();
      await fixture.waitForFixTime();
      fixture.startMembers(2);
    },
  },

  "hot-partition": {
    actualCause: "hotPartition",
    async run(fixture) {
      await fixture.setTraffic(QUIET_RATES);
      fixture.startMembers(3, { handlerMs: 200 });
      await fixture.waitForFaultTime();
      await fixture.setTraffic([0.5, 8, 0.5]);
      await fixture.waitForFixTime();
      await fixture.setTraffic([3, 3, 3]);
    },
  },

  "slow-member": {
    actualCause: "slowMember",
    async run(fixture) {
      await fixture.setTraffic(QUIET_RATES);
      fixture.startMembers(1, { handlerMs: 400 });
      fixture.startMembers(2, { handlerMs: 50 });
      await fixture.waitForFaultTime();
      await fixture.setTraffic([5, 5, 5]);
      await fixture.waitForFixTime();
      fixture.stop(1);
      fixture.startMembers(1, { handlerMs: 50 });
    },
  },

  "too-few-partitions": {
    actualCause: "tooFewPartitions",
    clients: ["java", "librdkafka"],
    async run(fixture) {
      await fixture.setTraffic([0.1, 0.1]);
      fixture.startMembers(5, { handlerMs: 200 });
      await fixture.waitForFaultTime();
      await fixture.setTraffic([7.5, 7.5]);
      await fixture.waitForFixTime();
      await fixture.setTraffic([3, 3, 3, 3, 3]);
      fixture.redeploy(5, { ...EARLIEST, handlerMs: 200 });
    },
  },

  "members-keep-restarting": {
    actualCause: "restarts",
    clients: ["java", "librdkafka"],
    async run(fixture) {
      await fixture.setTraffic([2, 2, 2]);
      fixture.startMembers(1, { handlerMs: 100 });
      for (let minute = 2; minute < FIX_MINUTE; minute += 1) {
        await fixture.waitUntilMinute(minute);
        fixture.stop();
        await fixture.waitUntilMinute(minute + 0.6);
        fixture.startMembers(1, { handlerMs: 100 });
      }
    },
  },

  "open-transaction": {
    actualCause: "openTransaction",
    clients: ["librdkafka", "kafkajs"],
    async run(fixture) {
      await fixture.setTraffic([1, 1]);
      fixture.startMembers(1);
      await fixture.waitForFaultTime();
      const transaction = await fixture.kafka
        .producer({ transactionalId: fixture.groupId, transactionTimeoutMs: 900_000 })
        .beginTransaction();
      await transaction.send({ topic: fixture.groupId, partition: 0, value: "good" });
      await fixture.waitForFixTime();
      await transaction.commit();
    },
  },

  "retention-deletes-the-backlog": {
    actualCause: "retention",
    clients: ["java"],
    async run(fixture) {
      await fixture.setTraffic([1]);
      await fixture.configure({ "retention.ms": "120000", "segment.ms": "30000" });
      fixture.startMembers(1);
      await fixture.waitForFaultTime();
      fixture.stop();
      await fixture.waitForFixTime();
      await fixture.configure({ "retention.ms": "604800000" });
      fixture.startMembers(1, EARLIEST);
    },
  },
};
