// Goal: an application with listeners runs in Jest, which loads only CommonJS.
const { startBroker } = require("@naru/broker");
const { Kafka, KafkaTemplate } = require("@naru/nestjs");
const { NestFactory } = require("@nestjs/core");
const { EventLog, emailModule } = require("./email-app.js");

test("an email is sent", async () => {
  const broker = await startBroker({ memory: true });
  const { bootstrapServers } = broker;
  const app = await NestFactory.createApplicationContext(emailModule({ bootstrapServers }), {
    logger: false,
  });
  const eventLog = app.get(EventLog);
  const received = new Promise((resolve) => {
    eventLog.onWrite = resolve;
  });
  await app.get(KafkaTemplate).send("email.send", { to: "ann" });
  await received;
  await app.close();
  expect(eventLog.lines[0]).toBe("attempt 1 for ann");
  const kafka = new Kafka({ bootstrapServers });
  const [{ offset }] = await kafka.admin().listConsumerGroupOffsets("email-send-group");
  expect(offset).toBe(1);
  await kafka.close();
  await broker.close();
});
