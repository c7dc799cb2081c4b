import { startBroker } from "@naru/broker";
import { clientScenarios } from "./scenarios.ts";
import { bothTargets, type Suite } from "../../runner/suite.ts";

/** Kafka needs an authorizer to store ACLs. Unauthenticated clients are made super users. */
const withAcls = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "super.users": "User:ANONYMOUS",
};

/** Runs the same client scenarios against every broker. */
export const client: Suite = {
  name: "client",
  about: "@naru/client: producer, consumer and admin, on Naru in memory and on disk, and on Kafka",
  targets: bothTargets,
  needs: [],
  async run({ target, check }) {
    const broker = await target.start({ settings: target.name === "naru" ? {} : withAcls });
    try {
      for (const { name, run } of clientScenarios) await check(name, () => run(broker.bootstrap));
    } finally {
      await broker[Symbol.asyncDispose]();
    }
    if (target.name !== "naru" || target.brokerIds !== undefined) return;
    await using inMemory = await startBroker({ memory: true });
    for (const { name, run } of clientScenarios) {
      await check(`${name}, in memory`, () => run(inMemory.bootstrapServers));
    }
  },
};
