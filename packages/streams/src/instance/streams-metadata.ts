import type { TopicPartition } from "@naru/client";
import type { TopicLayout } from "../topics/topic-layout.ts";
import type { AssignmentData } from "./task-assignor.ts";

/** An instance of the application, as of the last rebalance. */
export interface StreamsMetadata {
  /** The instance's `applicationServer`. */
  readonly applicationServer: string;
  /** The parts of `applicationServer`, or undefined if it does not have the form `host:port`. */
  readonly hostInfo: { readonly host: string; readonly port: number } | undefined;
  /** The stores of its tasks, and the global tables. */
  readonly stateStoreNames: readonly string[];
  /** The input partitions of its tasks. */
  readonly topicPartitions: readonly TopicPartition[];
}

/** Returns the instances that have an `applicationServer`, sorted by it. */
export function streamsMetadata(
  layout: TopicLayout,
  { servers = {}, allServers = [] }: Partial<AssignmentData>,
): StreamsMetadata[] {
  const globals = layout.subTopologies.filter(({ isGlobal }) => isGlobal);
  const hosts = [...new Set(allServers)].flatMap((server) => server || []);

  return hosts.sort().map((applicationServer) => {
    const tasks = layout.tasks.filter(({ id }) => servers[id] === applicationServer);
    const subTopologies = new Set([...tasks.map(({ subTopology }) => subTopology), ...globals]);
    return {
      applicationServer,
      hostInfo: hostInfoOf(applicationServer),
      stateStoreNames: [...subTopologies].flatMap(({ stores }) => stores.map(({ name }) => name)),
      topicPartitions: tasks.flatMap(({ partitions }) => partitions.map((each) => ({ ...each }))),
    };
  });
}

function hostInfoOf(server: string): StreamsMetadata["hostInfo"] {
  const match = /^(?:\w+:\/\/)?\[?([^/[\]]+)\]?:(\d+)$/.exec(server);
  return match === null ? undefined : { host: match[1]!, port: Number(match[2]) };
}
