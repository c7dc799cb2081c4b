import { internalTopicNames, isGenerated, topicsRead } from "@naru/streams/tools";
import { importBuilder } from "./import-builder.ts";
import { inferInternalTopics, type StoppedApplication } from "./stopped-application.ts";
import type { ResetOptions } from "./streams-options.ts";

const AMBIGUITY_ADVICE =
  "Pass --topology with the module that exports the application's StreamsBuilder, or " +
  "name each topic with --delete-topic or --keep-topic.";

interface TopologyTopics {
  readonly sources: readonly string[];
  readonly internal: readonly string[];
}

/** Returns the topics of `--topology` in all optimization modes, as a reset may change the mode. */
export async function topologyTopics(options: ResetOptions): Promise<TopologyTopics | undefined> {
  const { topology: file, application } = options;
  if (file === undefined) return undefined;

  const builder = await importBuilder({ file, export: options.export });
  const topologies = ["none", "all", "naru"].map((topologyOptimization) =>
    builder.build({ topologyOptimization }),
  );
  return {
    sources: topicsRead(topologies[0]!).sources,
    internal: topologies.flatMap((topology) => internalTopicNames(topology, application)),
  };
}

/** Decides which of `names` a reset deletes. Throws if the owner of one is unknown. */
export function selectTopics(
  names: readonly string[],
  { appState, topology }: { appState: StoppedApplication; topology: TopologyTopics | undefined },
  { application, deleteTopic, keepTopic }: ResetOptions,
): { toDelete: string[]; toKeep: string[] } {
  const { ownersOf } = appState;
  const notInternal = deleteTopic.find((topic) => ownersOf(topic).length === 0);
  if (notInternal !== undefined)
    throw new Error(`--delete-topic: ${notInternal} is not an internal topic of '${application}'.`);
  const missing = keepTopic.find((topic) => !names.includes(topic));
  if (missing !== undefined) throw new Error(`--keep-topic: ${missing} does not exist.`);

  const candidates = [...new Set(names)].filter((topic) => ownersOf(topic).length > 0);
  const unnamed = candidates.filter(
    (topic) => !keepTopic.includes(topic) && !deleteTopic.includes(topic),
  );
  // A generated name can be left from an earlier version of the topology.
  const isLeftOver = (topic: string): boolean => ownersOf(topic).length === 1 && isGenerated(topic);
  const inferred =
    topology === undefined
      ? inferInternalTopics(unnamed, appState, AMBIGUITY_ADVICE)
      : unnamed.filter((topic) => topology.internal.includes(topic) || isLeftOver(topic));

  const shouldDelete = (topic: string): boolean =>
    inferred.includes(topic) || (deleteTopic.includes(topic) && !keepTopic.includes(topic));
  return {
    toDelete: candidates.filter(shouldDelete),
    toKeep: candidates.filter((topic) => !shouldDelete(topic)),
  };
}
