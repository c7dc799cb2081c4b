import type { Behaviour } from "./members.ts";
import type { Situation, Situations } from "./situation.ts";
import { END_MINUTE } from "./trace.ts";

function steady(rates: readonly number[], members: number, behaviour?: Behaviour): Situation {
  return {
    truth: "healthy",
    async run(stage) {
      await stage.traffic(rates);
      stage.start(members, behaviour);
    },
  };
}

export const healthySituations: Situations = {
  steady: steady([2, 2, 2], 2, { handlerMs: 100 }),
  "rare-records": steady([1 / 170, 1 / 400, 0], 1),
  "spare-members": { ...steady([1, 1], 3), clients: ["librdkafka"] },
  "checkpoints-without-members": {
    ...steady([1, 1], 1, { assigns: true, config: { "auto.commit.interval.ms": "150000" } }),
    clients: ["java"],
  },

  "new-group-skips-old-records": {
    truth: "healthy",
    async run(stage) {
      await stage.traffic([1, 0, 0]);
      await stage.send([50, 50, 50], { ageMs: 3_600_000 });
      await stage.at(1);
      await stage.send([5, 5, 0]);
      await stage.at(2);
      stage.start(1);
    },
  },

  "rolling-deployment": {
    truth: "healthy",
    async run(stage) {
      await stage.traffic([1, 1, 1]);
      stage.start(3);
      for (const minute of [5, 6, 7]) {
        await stage.at(minute);
        stage.stop(1);
        await stage.at(minute + 0.5);
        stage.start(1);
      }
    },
  },

  "burst-that-drains": {
    truth: "healthy",
    async run(stage) {
      await stage.traffic([0.1, 0.1, 0.1]);
      stage.start(1, { handlerMs: 200 });
      await stage.at(3);
      await stage.send([900, 900, 900]);
    },
  },

  "moved-to-another-topic": {
    truth: "healthy",
    clients: ["java", "kafkajs"],
    async run(stage) {
      await stage.traffic([1, 1]);
      await stage.traffic([1, 1], stage.secondTopic);
      stage.start(1);
      await stage.at(2);
      await stage.traffic([0, 0]);
      await stage.at(2.5);
      stage.redeploy(1, { topic: stage.secondTopic });
    },
  },

  "rare-transactions": {
    truth: "healthy",
    async run(stage) {
      await stage.traffic([0]);
      stage.start(1);
      const producer = stage.kafka.producer({ transactionalId: stage.groupId });
      for (let minute = 1.5; minute < END_MINUTE; minute += 9) {
        await stage.at(minute);
        await producer.transaction((open) => open.send({ topic: stage.groupId, value: "good" }));
      }
    },
  },
};
