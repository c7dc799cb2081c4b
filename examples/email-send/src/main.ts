/**
 * Non-blocking retries: an email that fails does not delay the others.
 *
 * Sends 300 emails to a topic. A listener passes them to a mail server, where 30 fail twice and 6
 * always fail. Failed emails are retried through retry topics after 1, 2, 4 and 8 seconds, and go
 * to the dead-letter topic after the fifth attempt. The server takes 100 requests a second, and so
 * does the listener.
 *
 *   npm start                                   with an embedded in-memory broker
 *   npm start -- --bootstrap-server HOST:PORT   with an existing broker
 *
 * After about 20 seconds, prints the number of emails per outcome, and the topics that two of the
 * emails passed through.
 */
import { parseArgs } from "node:util";
import { startBroker } from "naru/broker";
import { Kafka, KafkaListeners, KafkaTemplate } from "naru";
import { EmailConsumer } from "./email-consumer.ts";
import type { Email } from "./email.ts";
import { MailServer } from "./mail-server.ts";
import { DeliveryLog } from "./delivery-log.ts";

const EMAILS = 300;

const emails = Array.from({ length: EMAILS }, (_, id): Email => {
  const host = id % 50 === 7 ? "gone.example" : id % 10 === 3 ? "busy.example" : "quick.example";
  return { id, to: `reader-${id}@${host}`, text: "Your order has left." };
});

async function main(): Promise<void> {
  const { values } = parseArgs({ options: { "bootstrap-server": { type: "string" } } });
  const externalServers = values["bootstrap-server"];
  await using broker =
    externalServers === undefined ? await startBroker({ memory: true }) : undefined;
  // Every failed attempt logs a warning, and this example fails many on purpose.
  const warn = (message: string): void => {
    if (!message.includes("will be retried")) console.warn(`[email-send] WARN ${message}`);
  };
  const logger = { ...console, warn };
  await using kafka = new Kafka({
    bootstrapServers: externalServers ?? broker!.bootstrapServers,
    logger,
  });
  await kafka.admin().createTopic({ name: "email.send", numPartitions: 3 });

  const deliveries = new DeliveryLog(EMAILS);
  await using listeners = new KafkaListeners(kafka);
  const server = new MailServer();
  listeners.register(new EmailConsumer(server, deliveries));
  await listeners.start();

  const kafkaTemplate = new KafkaTemplate(kafka);
  await Promise.all(emails.map((email) => kafkaTemplate.send("email.send", email.to, email)));
  console.log(`${EMAILS} emails are in their topic.`);
  await deliveries.finished;

  for (const [end, count] of deliveries.count()) console.log(`${String(count).padStart(5)} ${end}`);
  console.log(`${server.refusedCount} requests exceeded the rate limit.`);
  console.log(`\nEmail 3, whose server is busy:\n${deliveries.draw(3)}`);
  console.log(`\nEmail 7, whose server does not exist:\n${deliveries.draw(7)}`);
}

await main();
