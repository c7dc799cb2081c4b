import { clusterBehind, planOffsetReset } from "@naru/client/tools";
import type { SchemaRegistryClient } from "@naru/schema-registry/tools";
import type { Io } from "../io.ts";
import { connect } from "../schema-registry/schema-commands.ts";
import { withKafka, type Services } from "../services.ts";
import { internalSubjectsAmong, stoppedApplication } from "./stopped-application.ts";
import type { ResetOptions } from "./streams-options.ts";

/** Runs `streams reset`. Fails if the application is still running or does not exist. */
export async function resetApplication(
  options: ResetOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { application, dryRun, deleteSubjects } = options;
  if (options.schemaRegistry !== undefined && !deleteSubjects)
    throw new Error("--schema-registry requires --delete-subjects.");

  // The subjects are listed first, so that an unreachable registry leaves everything unchanged.
  const registry = deleteSubjects ? await connect(options, services) : undefined;
  const allSubjects = (await registry?.listSubjects()) ?? [];

  return withKafka(services, options, async (kafka) => {
    const admin = kafka.admin();
    const stopped = await stoppedApplication(admin, application, options);
    const { hasGroup, read, internalTopics } = stopped;
    const subjects = internalSubjectsAmong(allSubjects, application, stopped);
    if (!hasGroup && internalTopics.length === 0 && subjects.length === 0) {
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

    if (registry !== undefined) await softDelete(registry, subjects, options, io);
    return 0;
  });
}

async function softDelete(
  registry: SchemaRegistryClient,
  subjects: readonly string[],
  { application, dryRun }: ResetOptions,
  io: Io,
): Promise<void> {
  if (subjects.length === 0)
    io.out(`The registry has no subjects for the internal topics of '${application}'.`);

  for (const subject of subjects) {
    if (!dryRun) await registry.deleteSubject(subject);
    io.out(`Subject ${subject} ${dryRun ? "would be" : "was"} soft-deleted.`);
  }
}
