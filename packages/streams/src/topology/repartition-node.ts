import type { Serdes } from "../bytes/codec.ts";
import type { NodeFactory, UserFunction } from "../processors/node-context.ts";
import type { GraphNode } from "./graph.ts";

export interface Repartition {
  readonly topic: string;
  /** The operator that requires the repartition. */
  readonly operator: string;
  readonly serdes: Serdes;
  /** The generated names of its nodes. By default they are named after the topic. */
  readonly names?: Readonly<Record<"sink" | "filter" | "source", string>> | undefined;
  readonly numberOfPartitions?: number | undefined;
  readonly partitioner?: UserFunction<number> | undefined;
  readonly keepsNullKeys?: boolean;
}

export const passThrough: NodeFactory = ({ forward }) => forward;

export const withoutNullKeys: NodeFactory =
  ({ forward }) =>
  (record) => {
    if (record.key !== null) forward(record);
  };

/** A filter for null keys, a sink to the repartition topic, and a source that reads it. */
export function repartitionNode(parent: GraphNode, repartition: Repartition): GraphNode {
  const {
    topic: name,
    operator,
    serdes,
    numberOfPartitions,
    partitioner,
    keepsNullKeys = false,
  } = repartition;
  const { sink, filter, source } = repartition.names ?? {
    sink: `${name}-sink`,
    filter: `${name}-filter`,
    source: `${name}-source`,
  };
  const topic = { ...serdes, name };

  return {
    name: source,
    operator,
    parents: [parent],
    serdes,
    repartition: { topic: name, isMergeable: operator !== "repartition" },
    write({ plan, parents, needsNullKeys }) {
      plan.addProcessor(
        filter,
        parents,
        needsNullKeys || keepsNullKeys ? passThrough : withoutNullKeys,
      );
      plan.add({
        kind: "sink",
        name: sink,
        parents: [filter],
        topic,
        isInternal: true,
        partitioner,
      });
      plan.add({
        kind: "source",
        name: source,
        topics: [topic],
        isInternal: true,
        numberOfPartitions,
      });
    },
  };
}
