// Runs the guide's readiness check through a stuck record and a broker outage.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { NestFactory } from "@nestjs/core";
import { TerminusModule } from "@nestjs/terminus";
import { startBroker } from "naru/broker";
import { KafkaListeners, KafkaModule, KafkaTemplate } from "naru/nestjs";
import { HealthController } from "./health.js";

const broker = await startBroker({ memory: true });
const { bootstrapServers } = broker;
const kafka = KafkaModule.forRoot({
  bootstrapServers,
  closeTimeoutMs: 100,
  clientCloseTimeoutMs: 100,
});
const app = await NestFactory.createApplicationContext(
  { module: function App() {}, imports: [kafka, TerminusModule], controllers: [HealthController] },
  { logger: false, abortOnError: false },
);

async function expectStatus(expected) {
  for (let attempt = 0; attempt < 300; attempt += 1) {
    const status = await app
      .get(HealthController)
      .ready()
      .then(
        () => 200,
        (error) => error.getStatus(),
      );
    if (status === expected) return;
    await sleep(50);
  }
  assert.fail(`the status did not become ${expected}`);
}

let finishRecord;
const handler = () =>
  new Promise((resolve) => {
    finishRecord = resolve;
  });
await app
  .get(KafkaListeners)
  .listen("orders", { groupId: "g", stuckAfterMs: 100 }, handler)
  .start();
await expectStatus(200);

await app.get(KafkaTemplate).send("orders", "book");
await expectStatus(503);
finishRecord();
await expectStatus(200);

await broker.close();
await expectStatus(503);
await app.close();
