import type { Behaviour } from "./members.ts";
import type { LagScenario, LagScenarios } from "./scenario.ts";
import { END_MINUTE } from "./trace.ts";

function steady(rates: readonly number[], members: number, behaviour?: Behaviour): LagScenario {
  return {
    actualCause: "healthy",
    async run(fixture) {
      await fixture.setTraffic(rates);
      fixture.startMembers(members, behaviour);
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
    async run(fixture) {
      await fixture.setTraffic([1, 0, 0]);
      await fixture.send([50, 50, 50], { ageMs: 3_600_000 });
      await fixture.waitUntilMinute(1);
      await fixture.send([5, 5, 0]);
      await fixture.waitUntilMinute(2);
      fixture.startMembers(1);
    },
  },

  "rolling-deployment": {
    actualCause: "healthy",
    async run(fixture) {
      await fixture.setTraffic([1, 1, 1]);
      fixture.startMembers(3);
      for (const minute of [5, 6, 7]) {
        await fixture.waitUntilMinute(minute);
        fixture.stop(1);
        await fixture.waitUntilMinute(minute + 0.5);
        fixture.startMembers(1);
      }
    },
  },

  "burst-that-drains": {
    actualCause: "healthy",
    async run(fixture) {
      await fixture.setTraffic([0.1, 0.1, 0.1]);
      fixture.startMembers(1, { handlerMs: 200 });
      await fixture.waitUntilMinute(3);
      await fixture.send([900, 900, 900]);
    },
  },

  "moved-to-another-topic": {
    actualCause: "healthy",
    clients: ["java", "kafkajs"],
    async run(fixture) {
      await fixture.setTraffic([1, 1]);
      await fixture.setTraffic([1, 1], fixture.secondTopic);
      fixture.startMembers(1);
      await fixture.waitUntilMinute(2);
      await fixture.setTraffic([0, 0]);
      await fixture.waitUntilMinute(2.5);
      fixture.redeploy(1, { topic: fixture.secondTopic });
    },
  },

  "rare-transactions": {
    actualCause: "healthy",
    async run(fixture) {
      await fixture.setTraffic([0]);
      fixture.startMembers(1);
      const producer = fixture.kafka.producer({ transactionalId: fixture.groupId });
      for (let minute = 1.5; minute < END_MINUTE; minute += 9) {
        await fixture.waitUntilMinute(minute);
        await producer.transaction((transaction) =>
          transaction.send({ topic: fixture.groupId, value: "good" }),
        );
      }
    },
  },
};
