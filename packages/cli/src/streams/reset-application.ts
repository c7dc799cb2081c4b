import type { Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import { stoppedApplication } from "./stopped-application.ts";
import type { ResetOptions } from "./streams-options.ts";

/** `streams reset`: 1 while the application runs, or when the cluster knows nothing of it. */
export function resetApplication(
  options: ResetOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { application, dryRun } = options;
  return withKafka(services, options, async (kafka) => {
    const admin = kafka.admin();
    const { hasGroup, read, internalTopics } = await stoppedApplication(
      admin,
      application,
      options,
    );
    if (!hasGroup && internalTopics.length === 0) {
      io.err(
        `No application is named '${application}'. 'naru group list' shows the groups that exist.`,
      );
      return 1;
    }
    const inputs = read.filter(({ topic }) => !internalTopics.includes(topic));
    if (!dryRun) {
      const starts = await admin.listOffsets(
        inputs.map(({ topic, partition }) => ({ topic, partition, spec: "earliest" })),
      );
      await admin.alterConsumerGroupOffsets(
        application,
        starts.map(({ topic, partition, offset }) => ({ topic, partition, offset })),
      );
      await admin.deleteTopics(internalTopics);
    }
    for (const topic of new Set(inputs.map((each) => each.topic)))
      io.out(`${topic} ${dryRun ? "would" : "will"} be read from its start.`);
    for (const topic of internalTopics) io.out(`${topic} ${dryRun ? "would be" : "was"} deleted.`);
    return 0;
  });
}
