import type { Kafka } from "@naru/client";

const POLL_MS = 50;
const TIMEOUT_MS = 30_000;

/** Adds partitions, and waits for them. Kafka's controller responds before a broker lists them. */
export async function growTopic(kafka: Kafka, name: string, totalCount: number): Promise<void> {
  const admin = kafka.admin();
  await admin.createPartitions([{ name, totalCount }]);

  for (let waitedMs = 0; waitedMs < TIMEOUT_MS; waitedMs += POLL_MS) {
    if ((await admin.describeTopic(name)).partitions.length === totalCount) return;
    await kafka.runtime.clock.after(POLL_MS);
  }
  throw new Error(`Topic ${name} does not have ${totalCount} partitions after ${TIMEOUT_MS} ms.`);
}
