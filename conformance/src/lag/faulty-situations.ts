import type { Behaviour } from "./members.ts";
import { EARLIEST, type Situation, type Situations } from "./situation.ts";
import { FIX_MINUTE } from "./trace.ts";

const QUIET = [0.1, 0.1, 0.1];

function slowConsumer(behaviour: Behaviour): Situation {
  return {
    truth: "slow",
    async run(stage) {
      await stage.traffic(QUIET);
      stage.start(1, { handlerMs: 200, ...behaviour });
      await stage.fault();
      await stage.traffic([2.5, 2.5, 2.5]);
      await stage.send([700, 700, 700]);
      await stage.fix();
      stage.start(2, { handlerMs: 200, ...behaviour });
    },
  };
}

function badRecord(members: number, behaviour: Behaviour): Situation {
  return {
    truth: "badRecord",
    async run(stage) {
      await stage.traffic([1, 1, 1]);
      stage.start(members, behaviour);
      await stage.fault();
      await stage.send([0, 1], { value: "bad" });
      await stage.fix();
      stage.redeploy(members);
    },
  };
}

function timeout(records: number, behaviour: Behaviour, config: Record<string, string>): Situation {
  return {
    truth: "timeout",
    async run(stage) {
      await stage.traffic([1]);
      stage.start(1);
      await stage.at(1.2);
      await stage.traffic([0]);
      await stage.at(1.5);
      stage.stop();
      await stage.fault();
      await stage.send([records]);
      stage.start(1, behaviour);
      await stage.fix();
      stage.redeploy(1, { ...behaviour, config });
    },
  };
}

export const faultySituations: Situations = {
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
    truth: "badRecord",
    async run(stage) {
      await stage.traffic([1, 0]);
      stage.start(2, { ...EARLIEST, onBad: "retry", commitPlus: 1 });
      await stage.fault();
      await stage.send([0, 1], { value: "bad" });
      await stage.traffic([1, 1]);
      await stage.fix();
      stage.redeploy(2, EARLIEST);
    },
  },

  "commits-without-adding-one": {
    truth: "offByOne",
    async run(stage) {
      await stage.traffic([1, 1, 1]);
      stage.start(1, { commitPlus: 0 });
      await stage.fault();
      await stage.traffic([0, 0, 0]);
      await stage.fix();
      stage.redeploy(1, { commitPlus: 1 });
    },
  },

  "never-commits": {
    truth: "noCommits",
    clients: ["librdkafka"],
    async run(stage) {
      await stage.traffic([1, 1]);
      stage.start(1, { config: { "enable.auto.commit": "false" } });
      await stage.fix();
      stage.redeploy(1);
    },
  },

  "one-of-two-services-stops": {
    truth: "stopped",
    clients: ["java", "librdkafka"],
    async run(stage) {
      await stage.traffic([1, 1]);
      await stage.traffic([1, 1], stage.secondTopic);
      stage.start(1, { topic: stage.secondTopic });
      stage.start(1);
      await stage.fault();
      stage.stop(1);
      await stage.fix();
      stage.start(1, { topic: stage.secondTopic });
    },
  },

  "all-members-stop": {
    truth: "stopped",
    async run(stage) {
      await stage.traffic([1, 1, 1]);
      stage.start(2);
      await stage.fault();
      stage.stop();
      await stage.fix();
      stage.start(2);
    },
  },

  "hot-partition": {
    truth: "hotPartition",
    async run(stage) {
      await stage.traffic(QUIET);
      stage.start(3, { handlerMs: 200 });
      await stage.fault();
      await stage.traffic([0.5, 8, 0.5]);
      await stage.fix();
      await stage.traffic([3, 3, 3]);
    },
  },

  "slow-member": {
    truth: "slowMember",
    async run(stage) {
      await stage.traffic(QUIET);
      stage.start(1, { handlerMs: 400 });
      stage.start(2, { handlerMs: 50 });
      await stage.fault();
      await stage.traffic([5, 5, 5]);
      await stage.fix();
      stage.stop(1);
      stage.start(1, { handlerMs: 50 });
    },
  },

  "too-few-partitions": {
    truth: "tooFewPartitions",
    clients: ["java", "librdkafka"],
    async run(stage) {
      await stage.traffic([0.1, 0.1]);
      stage.start(5, { handlerMs: 200 });
      await stage.fault();
      await stage.traffic([7.5, 7.5]);
      await stage.fix();
      await stage.traffic([3, 3, 3, 3, 3]);
      stage.redeploy(5, { ...EARLIEST, handlerMs: 200 });
    },
  },

  "members-keep-restarting": {
    truth: "restarts",
    clients: ["java", "librdkafka"],
    async run(stage) {
      await stage.traffic([2, 2, 2]);
      stage.start(1, { handlerMs: 100 });
      for (let minute = 2; minute < FIX_MINUTE; minute += 1) {
        await stage.at(minute);
        stage.stop();
        await stage.at(minute + 0.6);
        stage.start(1, { handlerMs: 100 });
      }
    },
  },

  "open-transaction": {
    truth: "openTransaction",
    clients: ["librdkafka", "kafkajs"],
    async run(stage) {
      await stage.traffic([1, 1]);
      stage.start(1);
      await stage.fault();
      const open = await stage.kafka
        .producer({ transactionalId: stage.groupId, transactionTimeoutMs: 900_000 })
        .beginTransaction();
      await open.send({ topic: stage.groupId, partition: 0, value: "good" });
      await stage.fix();
      await open.commit();
    },
  },

  "retention-deletes-the-backlog": {
    truth: "retention",
    clients: ["java"],
    async run(stage) {
      await stage.traffic([1]);
      await stage.configure({ "retention.ms": "120000", "segment.ms": "30000" });
      stage.start(1);
      await stage.fault();
      stage.stop();
      await stage.fix();
      await stage.configure({ "retention.ms": "604800000" });
      stage.start(1, EARLIEST);
    },
  },
};
