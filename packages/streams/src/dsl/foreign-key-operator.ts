import type { Topic } from "@naru/client";
import { defaultJson } from "../bytes/codec.ts";
import { rawSerde, responseSerde, subscriptionSerde } from "../bytes/subscription-serdes.ts";
import {
  ForeignKeyJoin,
  responsePartitioner,
  type ForeignKeyJoinOptions,
} from "../processors/foreign-key-join.ts";
import type { UserFunction } from "../processors/node-context.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import { throwInvalidTopology } from "../streams-error.ts";
import type { Graph } from "../topology/graph.ts";
import type { Plan, SinkNode } from "../topology/plan.ts";
import { serdesOf, storeNameOf, storeSpec, type AnyStored, type TableFlow } from "./flow.ts";
import { materializedTable, writeTableSource } from "./table-operators.ts";

export type ForeignKeyOptions = AnyStored & { readonly otherPartitioner?: UserFunction<number> };
type Join = Pick<ForeignKeyJoinOptions, "kind" | "joiner" | "extractor">;
type Names = Record<keyof typeof NAMES, string>;

/** Java's generated prefix and named suffix of each part, in the order of their numbers. */
const NAMES = {
  subscriptions: ["FK-JOIN-SUBSCRIPTION-REGISTRATION", "subscription-registration"],
  subscribe: ["FK-JOIN-SUBSCRIPTION-REGISTRATION", "subscription-registration-processor"],
  subscriptionSink: ["SINK", "subscription-registration-sink"],
  subscriptionSource: ["SOURCE", "subscription-registration-source"],
  store: ["FK-JOIN-SUBSCRIPTION-STATE-STORE", "subscription-store"],
  register: ["FK-JOIN-SUBSCRIPTION-PROCESSOR", "subscription-receive"],
  respond: ["FK-JOIN-SUBSCRIPTION-PROCESSOR", "subscription-join-foreign"],
  notify: ["FK-JOIN-SUBSCRIPTION-PROCESSOR", "foreign-join-subscription"],
  responses: ["FK-JOIN-SUBSCRIPTION-RESPONSE", "subscription-response"],
  responseSink: ["SINK", "subscription-response-sink"],
  responseSource: ["SOURCE", "subscription-response-source"],
  resolve: ["FK-JOIN-SUBSCRIPTION-RESPONSE-RESOLVER-PROCESSOR", "subscription-response-resolver"],
  result: ["FK-JOIN-OUTPUT", "result"],
} as const;

/** Joins each left row with the right row whose key the extractor returns. */
export function joinOnForeignKey(
  left: TableFlow,
  right: TableFlow,
  join: Join,
  options: ForeignKeyOptions = {},
): TableFlow {
  if (join.kind === "outerJoin")
    throwInvalidTopology("outerJoin does not support a foreign key. Use join or leftJoin.");
  right.sendOldValues("must");
  left.sendOldValues("must");

  const { graph } = left;
  const names = generateNames(graph, options.name);
  const writeJoin = joinWriter({ left, right }, join, names, options);
  const serdes = serdesOf(options, { key: left.node.serdes.key, value: defaultJson });
  const store = storeSpec(
    graph.storeName("KTABLE-FK-JOIN-OUTPUT", storeNameOf(options)),
    options,
    serdes,
  );
  const state = {
    store: storeNameOf(options) === undefined ? undefined : store,
    sendsOldValues: false,
  };

  const node = graph.add({
    name: names.result,
    operator: join.kind,
    parents: [left.node, right.node],
    serdes,
    write(position) {
      writeJoin(position.plan);
      writeTableSource({ ...position, parents: [names.resolve] }, names.result, state);
    },
  });
  return materializedTable(graph, node, state, store);
}

function joinWriter(
  { left, right }: Record<"left" | "right", TableFlow>,
  join: Join,
  names: Names,
  { otherPartitioner }: ForeignKeyOptions,
): (plan: Plan) => void {
  const [leftSerdes, rightSerdes] = [left.node.serdes, right.node.serdes];
  const subscriptions = {
    name: `${names.subscriptions}-topic`,
    key: rightSerdes.key,
    value: subscriptionSerde,
  };
  const responses = {
    name: `${names.responses}-topic`,
    key: leftSerdes.key,
    value: responseSerde(rightSerdes.value),
  };
  const serdes = {
    primaryKey: { serde: leftSerdes.key, topic: `${subscriptions.name}-pk`, isKey: true },
    foreignKey: { serde: rightSerdes.key, topic: `${subscriptions.name}-fk`, isKey: true },
    leftValue: { serde: leftSerdes.value, topic: `${subscriptions.name}-vh`, isKey: false },
  };
  const store: StoreSpec = {
    ...storeSpec(names.store, {}, { key: rawSerde, value: subscriptionSerde }),
    caching: false,
    logsHeaders: true,
  };
  const [leftView, rightView] = [left.view(), right.view()];
  const lookups = { left: leftView.lookup, right: rightView.lookup };
  const nodes = new ForeignKeyJoin({ ...join, ...lookups, serdes, storeName: store.name });

  return (plan) => {
    plan.embeddedSerdes.push(...Object.values(serdes));
    plan.joined.push([names.register, names.notify], [names.subscribe, names.resolve]);
    plan.sharedStages.push([names.subscribe, names.resolve]);

    plan.addProcessor(names.subscribe, [left.node.name], nodes.subscribe);
    addTopic(plan, subscriptions, names.subscriptionSource, {
      name: names.subscriptionSink,
      parents: [names.subscribe],
      isSubscription: true,
      partitioner:
        otherPartitioner &&
        ((topic, key, _, count) => (key === null ? 0 : otherPartitioner(topic, key, null, count))),
    });

    plan.addProcessor(names.register, [names.subscriptionSource], nodes.register, [store]);
    plan.addProcessor(names.respond, [names.register], nodes.respond, rightView.stores);
    plan.addProcessor(names.notify, [right.node.name], nodes.notify, [store]);
    addTopic(plan, responses, names.responseSource, {
      name: names.responseSink,
      parents: [names.respond, names.notify],
      partitioner: responsePartitioner,
    });

    plan.addProcessor(names.resolve, [names.responseSource], nodes.resolve, leftView.stores);
  };
}

function addTopic(
  plan: Plan,
  topic: Topic,
  sourceName: string,
  sink: Pick<SinkNode, "name" | "parents" | "partitioner" | "isSubscription">,
): void {
  plan.add({ ...sink, kind: "sink", topic, isInternal: true, ignoresWindows: true });
  plan.add({ kind: "source", name: sourceName, topics: [topic], isInternal: true });
}

function generateNames(graph: Graph, customName: string | undefined): Names {
  const entries = Object.entries(NAMES).map(([part, [prefix, suffix]]) => [
    part,
    graph.name(`KTABLE-${prefix}`, customName, `-${suffix}`),
  ]);
  return Object.fromEntries(entries) as Names;
}
