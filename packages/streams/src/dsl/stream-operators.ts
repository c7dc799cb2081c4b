import { serdes as builtIn, type Topic } from "@naru/client";
import { defaultJson, type Serdes } from "../bytes/codec.ts";
import type { NodeFactory, Process, UserFunction } from "../processors/node-context.ts";
import {
  checkFunction,
  requireSync,
  userProcessor,
  type AnySupplier,
} from "../processors/user-processor.ts";
import { deriveRecord, type StreamRecord } from "../stream-record.ts";
import { throwInvalidTopology } from "../streams-error.ts";
import { checkedName, type GraphNode } from "../topology/graph.ts";
import { passThrough, repartitionNode, type Repartition } from "../topology/repartition-node.ts";
import { addProcessor, serdesOf, checkedInteger, type StreamFlow } from "./flow.ts";
import type { AsyncMapped, Named, Processed } from "./options.ts";

export type SerdeOptions = Named & Partial<Serdes>;
type Pair = readonly [key: unknown, value: unknown];

interface StatelessSpec {
  /** The operator's part of Java's node name, such as FILTER in KSTREAM-FILTER-0000000001. */
  readonly prefix: string;
  /** The record fields that the operator replaces, with their default serdes. */
  readonly outputSerdes?: Partial<Serdes>;
  readonly hasEffects?: true;
  readonly run: (callback: UserFunction, record: StreamRecord, forward: Process) => void;
}

export const NEW_SERDES: Serdes = { key: builtIn.string, value: defaultJson };

const DEFAULT_CONCURRENCY = 10;
const DEFAULT_TIMEOUT_MS = 30_000;

const selectKey: StatelessSpec = {
  prefix: "KEY-SELECT",
  outputSerdes: { key: builtIn.string },
  run: (mapper, record, forward) =>
    forward(deriveRecord(record, mapper(record.key, record.value), record.value)),
};

const peek: StatelessSpec = {
  prefix: "PEEK",
  hasEffects: true,
  run(action, record, forward) {
    action(record.key, record.value);
    forward(record);
  },
};

const statelessOperators = {
  filter: {
    prefix: "FILTER",
    run(predicate, record, forward) {
      if (predicate(record.key, record.value)) forward(record);
    },
  },
  filterNot: {
    prefix: "FILTER",
    run(predicate, record, forward) {
      if (!predicate(record.key, record.value)) forward(record);
    },
  },
  selectKey,
  groupBy: selectKey,
  map: {
    prefix: "MAP",
    outputSerdes: NEW_SERDES,
    run(mapper, record, forward) {
      const [key, value] = mapper(record.key, record.value) as Pair;
      forward(deriveRecord(record, key, value));
    },
  },
  flatMap: {
    prefix: "FLATMAP",
    outputSerdes: NEW_SERDES,
    run(mapper, record, forward) {
      for (const [key, value] of mapper(record.key, record.value) as Pair[])
        forward(deriveRecord(record, key, value));
    },
  },
  mapValues: {
    prefix: "MAPVALUES",
    outputSerdes: { value: defaultJson },
    run: (mapper, record, forward) =>
      forward(deriveRecord(record, record.key, mapper(record.value, record.key))),
  },
  flatMapValues: {
    prefix: "FLATMAPVALUES",
    outputSerdes: { value: defaultJson },
    run(mapper, record, forward) {
      for (const value of mapper(record.value, record.key) as unknown[])
        forward(deriveRecord(record, record.key, value));
    },
  },
  peek,
  foreach: { ...peek, prefix: "FOREACH" },
  print: { ...peek, prefix: "PRINTER" },
} satisfies Record<string, StatelessSpec>;

export type StatelessOperator = keyof typeof statelessOperators;

export function addStateless(
  from: StreamFlow,
  operator: StatelessOperator,
  callback: UserFunction,
  options: SerdeOptions = {},
): StreamFlow {
  const { prefix, outputSerdes, hasEffects, run }: StatelessSpec = statelessOperators[operator];
  const call = requireSync(callback);
  const create: NodeFactory =
    ({ forward }) =>
    (record) =>
      run(call, record, forward);
  const node = childNode(from, { operator, prefix, outputSerdes }, options);
  return streamAt(
    from,
    addProcessor(from.graph, node, create, { withoutEffects: hasEffects && passThrough }),
  );
}

export function mapValuesAsync(
  from: StreamFlow,
  mapper: UserFunction,
  options: SerdeOptions & Omit<AsyncMapped<unknown>, "value"> = {},
): StreamFlow {
  const { concurrency = DEFAULT_CONCURRENCY, timeoutMs = DEFAULT_TIMEOUT_MS } = options;
  checkFunction(mapper);
  checkedInteger("concurrency", concurrency, 1);
  checkedInteger("timeoutMs", timeoutMs, 1);

  // The node is named like that of mapValues, so either operator can replace the other.
  const node = childNode(
    from,
    { ...statelessOperators.mapValues, operator: "mapValuesAsync" },
    options,
  );
  const retryIf =
    options.retryIf === undefined ? undefined : requireSync(options.retryIf as UserFunction);
  const mapping = { mapper, concurrency, timeoutMs, retryIf };
  return streamAt(
    from,
    addProcessor(from.graph, node, passThrough, { mapping, withoutEffects: () => () => {} }),
  );
}

export function processWith(
  from: StreamFlow,
  operator: "process" | "processValues",
  supplier: AnySupplier,
  options: SerdeOptions & Pick<Processed<unknown>, "stores"> = {},
): StreamFlow {
  const { graph } = from;
  const keepsKey = operator === "processValues";
  const stores = (options.stores ?? []).map((store) =>
    typeof store === "string"
      ? (graph.addedStores.get(store) ??
        throwInvalidTopology(
          `${operator}: store ${store} is unknown. Call builder.addStateStore first.`,
        ))
      : store.spec,
  );
  const rules = {
    keepsKey,
    ownStores: stores.map(({ name }) => name),
    globalStores: graph.globalStores,
  };

  const kind = keepsKey
    ? { prefix: "PROCESSVALUES", outputSerdes: { value: defaultJson } }
    : { prefix: "PROCESSOR", outputSerdes: NEW_SERDES };
  const node = childNode(from, { operator, ...kind }, options);
  return streamAt(
    from,
    addProcessor(graph, node, userProcessor(supplier, rules), {
      stores,
      mayPunctuate: true,
      withoutEffects: () => () => {},
    }),
  );
}

export function split(
  from: StreamFlow,
  branches: Readonly<Record<string, UserFunction | "rest">>,
  options: Named = {},
): [string, StreamFlow][] {
  const { graph } = from;
  const entries = Object.entries(branches);
  if (entries.slice(0, -1).some(([, predicate]) => predicate === "rest")) {
    throwInvalidTopology('split: a branch after "rest" would receive no records. Put "rest" last.');
  }

  const node = childNode(from, { operator: "split", prefix: "BRANCH" }, options);
  const splitter = addProcessor(graph, node, ({ children }) => {
    const routes = entries.map(([branch, predicate]) => ({
      matches: predicate === "rest" ? () => true : requireSync(predicate),
      child: node.name + branch,
    }));
    return (record) => {
      const route = routes.find(({ matches }) => matches(record.key, record.value));
      if (route !== undefined) children.get(route.child)!(record);
    };
  });

  return entries.map(([branch]) => {
    const name = graph.name("", node.name, branch);
    return [
      branch,
      streamAt(
        from,
        addProcessor(
          graph,
          { ...node, name, operator: "branch", parents: [splitter] },
          passThrough,
        ),
      ),
    ];
  });
}

export function merge(from: StreamFlow, other: StreamFlow, options: SerdeOptions = {}): StreamFlow {
  const node = {
    ...childNode(from, { operator: "merge", prefix: "MERGE" }, options),
    parents: [from.node, other.node],
  };
  return streamAt(
    other.needsRepartition ? other : from,
    addProcessor(from.graph, node, passThrough),
  );
}

export function to(
  from: StreamFlow,
  target: Topic | UserFunction<Topic>,
  options: Named & Pick<Repartition, "partitioner"> = {},
): void {
  const node = childNode(from, { operator: "to", prefix: "SINK" }, options);
  const topic = typeof target === "function" ? target : checkedTopic(target);
  const { partitioner } = options;
  from.graph.add({
    ...node,
    write: ({ plan, parents }) =>
      plan.add({ kind: "sink", name: node.name, parents, topic, partitioner }),
  });
}

export function repartition(
  from: StreamFlow,
  options: SerdeOptions & Pick<Repartition, "partitioner" | "numberOfPartitions"> = {},
): StreamFlow {
  checkedInteger("numberOfPartitions", options.numberOfPartitions ?? 1, 1);
  const name = options.name ?? from.graph.name("KSTREAM-REPARTITION");
  const serdes = serdesOf(options, from.node.serdes);
  return streamAt(
    from,
    from.graph.add(newRepartition(from, name, { ...options, operator: "repartition", serdes })),
  );
}

/** Creates a repartition node without adding it. It always advances the name counter by three. */
export function newRepartition(
  { graph, node }: StreamFlow,
  name: string,
  options: Omit<Repartition, "topic">,
): GraphNode {
  const names = {
    sink: graph.name("KSTREAM-SINK"),
    filter: graph.name("KSTREAM-FILTER"),
    source: graph.name("KSTREAM-SOURCE"),
  };
  const topic = checkedName(name.endsWith("-repartition") ? name : `${name}-repartition`);
  return repartitionNode(node, {
    ...options,
    topic,
    names: /^KSTREAM.*-\d{10}$/.test(name) ? names : undefined,
  });
}

/** Returns the stream that a downstream node produces. */
export function streamAt(
  { graph, needsRepartition: neededRepartition }: StreamFlow,
  node: GraphNode,
): StreamFlow {
  return {
    kind: "stream",
    graph,
    node,
    needsRepartition:
      node.changes === "key" || (neededRepartition && node.repartition === undefined),
  };
}

export function checkedTopic(topic: Topic): Topic {
  if (typeof topic.name === "string") return topic;
  return throwInvalidTopology(
    `${JSON.stringify(topic)} is not a topic with serdes. Create one with topic(name, { ` +
      "key, value }) from @naru/client.",
  );
}

function childNode(
  { graph, node }: StreamFlow,
  {
    operator,
    prefix,
    outputSerdes,
  }: { operator: string; prefix: string; outputSerdes?: Partial<Serdes> | undefined },
  options: SerdeOptions,
): Omit<GraphNode, "write"> {
  // In Java, a named processor does not advance the name counter. Every other operator does.
  const customName = prefix.startsWith("PROCESS") ? options.name : undefined;
  return {
    name:
      customName === undefined
        ? graph.name(`KSTREAM-${prefix}`, options.name)
        : checkedName(customName),
    operator,
    parents: [node],
    serdes: serdesOf(options, { ...node.serdes, ...outputSerdes }),
    changes: outputSerdes && (outputSerdes.key === undefined ? "value" : "key"),
  };
}
