import { clusterBehind, planOffsetReset } from "@naru/client/tools";
import type { SchemaRegistryClient } from "@naru/schema-registry/tools";
import type { Io } from "../io.ts";
import { connect } from "../schema-registry/schema-commands.ts";
import { withKafka, type Services } from "../services.ts";
import { selectTopics, topologyTopics } from "./select-topics.ts";
import { describeStoppedApplication, unknownApplicationText } from "./stopped-application.ts";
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
  if (options.export !== undefined && options.topology === undefined)
    throw new Error("--export requires --topology.");
  const topology = await topologyTopics(options);

  // The subjects are listed first, so that an unreachable registry leaves everything unchanged.
  const registry = deleteSubjects ? await connect(options, services) : undefined;
  const allSubjects = (await registry?.listSubjects()) ?? [];

  return withKafka(services, options, async (kafka) => {
    const admin = kafka.admin();
    const appState = await describeStoppedApplication(admin, application, {
      force: options.force,
      inputs: topology?.sources,
    });
    const { hasGroup, committedPartitions, topics } = appState;

    // A subject outlives its topic.
    const names = [...topics, ...allSubjects.flatMap((subject) => topicOf(subject) ?? [])];
    const { toDelete, toKeep } = selectTopics(names, { appState, topology }, options);
    const internalTopics = toDelete.filter((topic) => topics.includes(topic));
    const subjects = allSubjects.filter((subject) => toDelete.includes(topicOf(subject) ?? ""));
    if (!hasGroup && internalTopics.length === 0 && subjects.length === 0) {
      io.err(unknownApplicationText(application));
      return 1;
    }

    const inputs = committedPartitions.filter(({ topic }) => !internalTopics.includes(topic));
    if (!dryRun) {
      await appState.removeMembers();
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
    const verb = dryRun ? "would be" : "was";
    for (const topic of internalTopics) io.out(`${topic} ${verb} deleted.`);
    for (const topic of toKeep) io.out(`${topic} ${verb} kept.`);

    if (registry !== undefined) await softDelete(registry, subjects, options, io);
    return 0;
  });
}

function topicOf(subject: string): string | undefined {
  // A foreign-key join also has subjects for the parts of its subscriptions.
  return /^(.+?)(?:(?<=-topic)-(?:pk|fk|vh))?-(?:key|value)$/.exec(subject)?.[1];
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
