import type { Behaviour } from "./members.ts";
import type { LagScenario, LagScenarios } from "./scenario.ts";
import { END_MINUTE } from "./trace.ts";

function steady(rates: readonly number[], members: number, behaviour?: Behaviour): LagScenario {
  return {
    actualCause: "healthy",
    async run(stage) {
      await stage.setTraffic(rates);
      stage.startMembers(members, behaviour);
    },
  };
}

export const healthyScenarios: LagScenarios = {
  steady: steady([2, 2, 2], 2, { handlerMs: 100 }),
  "rare-records": steady([1 / 170, 1 / 400, 0], 1),
  "spare-members": { ...steady([1, 1], 3), clients: ["librdkafka"] },
  "checkpoints-without-members": {
    ...steady([1, 1], 1, { assigns: true, config: { "auto.commit.interval.ms": "150000" } }),
    clients: ["java"],
  },

  "new-group-skips-old-records": {
    actualCause: "healthy",
    async run(stage) {
      await stage.setTraffic([1, 0, 0]);
      await stage.send([50, 50, 50], { ageMs: 3_600_000 });
      await stage.waitUntilMinute(1);
      await stage.send([5, 5, 0]);
      await stage.waitUntilMinute(2);
      stage.startMembers(1);
    },
  },

  "rolling-deployment": {
    actualCause: "healthy",
    async run(stage) {
      await stage.setTraffic([1, 1, 1]);
      stage.startMembers(3);
      for (const minute of [5, 6, 7]) {
        await stage.waitUntilMinute(minute);
        stage.stop(1);
        await stage.waitUntilMinute(minute + 0.5);
        stage.startMembers(1);
      }
    },
  },

  "burst-that-drains": {
    actualCause: "healthy",
    async run(stage) {
      await stage.setTraffic([0.1, 0.1, 0.1]);
      stage.startMembers(1, { handlerMs: 200 });
      await stage.waitUntilMinute(3);
      await stage.send([900, 900, 900]);
    },
  },

  "moved-to-another-topic": {
    actualCause: "healthy",
    clients: ["java", "kafkajs"],
    async run(stage) {
      await stage.setTraffic([1, 1]);
      await stage.setTraffic([1, 1], stage.secondTopic);
      stage.startMembers(1);
      await stage.waitUntilMinute(2);
      await stage.setTraffic([0, 0]);
      await stage.waitUntilMinute(2.5);
      stage.redeploy(1, { topic: stage.secondTopic });
    },
  },

  "rare-transactions": {
    actualCause: "healthy",
    async run(stage) {
      await stage.setTraffic([0]);
      stage.startMembers(1);
      const producer = stage.kafka.producer({ transactionalId: stage.groupId });
      for (let minute = 1.5; minute < END_MINUTE; minute += 9) {
        await stage.waitUntilMinute(minute);
        await producer.transaction((transaction) =>
          transaction.send({ topic: stage.groupId, value: "good" }),
        );
      }
    },
  },
};
