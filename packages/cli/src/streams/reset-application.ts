import { clusterBehind, planOffsetReset } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import { stoppedApplication } from "./stopped-application.ts";
import type { ResetOptions } from "./streams-options.ts";

/** Runs `streams reset`. Fails if the application is still running or does not exist. */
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
      io.err(`Application '${application}' does not exist. Run 'naru group list' to list groups.`);
      return 1;
    }
    const inputs = read.filter(({ topic }) => !internalTopics.includes(topic));
    if (!dryRun) {
      const { offsets } = await planOffsetReset(clusterBehind(kafka), {
        groupId: application,
        partitions: inputs,
        target: { to: "earliest" },
      });
      await admin.alterConsumerGroupOffsets(application, offsets);
      await admin.deleteTopics(internalTopics);
    }
    for (const topic of new Set(inputs.map((each) => each.topic)))
      io.out(`${topic} ${dryRun ? "would" : "will"} be read from the beginning.`);
    for (const topic of internalTopics) io.out(`${topic} ${dryRun ? "would be" : "was"} deleted.`);
    return 0;
  });
}
