import { topic, type Serde } from "@naru/client";
import type { Random } from "@naru/runtime";
import { StreamsBuilder, type KStream, type KTable } from "@naru/streams";
import {
  PARTITION_COUNT,
  results,
  sourceRecord,
  stringSerdes,
  type Application,
  type SourceRecord,
} from "./application.ts";

/** The changes that `docs/operating/streams-deployments.md` marks as safe to roll. */
const CHANGES = [
  "function",
  "stateless operator",
  "output topic",
  "value format",
  "added sub-topology",
  "removed sub-topology",
  "added source",
  "removed source",
  "replaced source",
  "renumbering",
  "windows",
] as const;

type HasChange = (change: (typeof CHANGES)[number]) => boolean;
type Stream = KStream<string | null, string | null>;
type Table = KTable<string, string>;

const JOIN_KINDS = ["join", "leftJoin", "outerJoin"] as const;
const HOUR_MS = 3_600_000;
const CUSTOMER_COUNT = 12;
/** Clicks are joined with these orders, which never change. */
const FIXED_IDS = [0, 1];
/** The keys of the records that close all windows. */
const CLOSING_IDS = [1_000_000, 1_000_001];
/** The topics that the last version reads and the first does not, and the reverse. */
const ADDED_TOPICS = ["clicks-added", "clicks-new", "notes-added"];
const REMOVED_TOPICS = ["clicks-removed", "clicks-old", "notes-removed"];

/** Every kind of join, through deployments that must not affect its results. */
export const evolvingJoins: Application = {
  sourceTopics: [
    "orders",
    "details",
    "customers",
    "clicks",
    "views",
    "notes",
    ...ADDED_TOPICS,
    ...REMOVED_TOPICS,
  ],
  repartitionCount: 4,
  builder: (_runtime, changes) => builder((change) => changes.includes(change)),
  firstRecords,
  records,
  expectedResults,
  deployments: {
    changes: CHANGES,
    addedTopics: ADDED_TOPICS,
    otherTopics: ["pages", "copies"],
    lastRecords,
  },
};

function builder(hasChange: HasChange): StreamsBuilder {
  const topology = new StreamsBuilder();
  const value = versionedSerde(hasChange("value format") ? "v2|" : "");
  const source = (name: string) => topic(name, { ...stringSerdes, value });
  const table = (name: string): Table => topology.table(source(name), { store: name });
  const copy = (name: string): void =>
    topology
      .stream(source(name))
      .selectKey((_id, note) => `note ${note}`)
      .to(results);
  // The joiners remove the padding, so it changes only the stored and hashed bytes.
  const pad = (plain: string | null): string => (hasChange("function") ? `${plain} ` : plain!);

  if (hasChange("renumbering")) copy("notes");

  let orders = table("orders").mapValues(pad, { value });
  let clicks: Stream = [
    "clicks",
    hasChange("replaced source") ? "clicks-new" : "clicks-old",
    ...(hasChange("added source") ? ["clicks-added"] : []),
    ...(hasChange("removed source") ? [] : ["clicks-removed"]),
  ]
    .map((name): Stream => topology.stream(source(name)))
    .reduce((all, stream) => all.merge(stream))
    .mapValues(pad, { value });
  if (hasChange("stateless operator")) {
    orders = orders.mapValues((order) => ` ${order}`, { value });
    clicks = clicks.mapValues((click) => ` ${click}`, { value });
  }
  if (hasChange("output topic")) clicks.to(topic("copies", stringSerdes));

  joinTables({ orders, details: table("details"), customers: table("customers") });
  joinStreams({ clicks, views: topology.stream(source("views")) }, hasChange);
  const pages = topology.globalTable(source("pages"), { store: "pages" });
  for (const kind of ["join", "leftJoin"] as const) {
    writePairs(`table-${kind}`, clicks[kind as "leftJoin"](orders, pair));
    writePairs(
      `global-${kind}`,
      clicks[kind as "leftJoin"](pages, (id) => id, pair),
    );
  }

  if (!hasChange("renumbering")) copy("notes");
  if (!hasChange("removed sub-topology")) copy("notes-removed");
  if (hasChange("added sub-topology")) copy("notes-added");
  return topology;
}

/** Like a registry serde, it fails temporarily when it first reads a newer format than its own. */
function versionedSerde(prefix: string): Serde<string> {
  let hasNewSchema = prefix !== "";
  return {
    serialize: (value) => prefix + value,
    deserialize(bytes) {
      const parts = String(bytes).split("|");
      if (hasNewSchema || parts.length === 1) return parts.at(-1)!;

      hasNewSchema = true;
      throw Object.assign(new Error("The schema is being fetched."), { retriable: true });
    },
  };
}

function joinTables({
  orders,
  details,
  customers,
}: Record<"orders" | "details" | "customers", Table>): void {
  const otherPartitioner = (_topic: string, id: string): number => Number(id) % PARTITION_COUNT;
  const write = (name: string, rows: Table): void =>
    rows.toStream((id) => `row ${name}-${id}`).to(results);

  for (const kind of JOIN_KINDS) {
    write(kind, orders[kind as "outerJoin"](details, pair));
    if (kind === "outerJoin") continue;

    const name = `foreign-${kind}`;
    write(
      name,
      orders[kind as "leftJoin"](customers, customerOf, pair, { name, otherPartitioner }),
    );
  }
}

function joinStreams(
  { clicks, views }: Record<"clicks" | "views", Stream>,
  hasChange: HasChange,
): void {
  const spanMs = hasChange("windows") ? 2 * HOUR_MS : HOUR_MS;
  for (const kind of JOIN_KINDS) {
    const options = { withinMs: spanMs, graceMs: spanMs, name: kind, store: kind };
    writePairs(
      `window-${kind}`,
      clicks[kind as "outerJoin"](views, (click, view) => pair(click, view), options),
    );
  }

  clicks.groupByKey().count({ store: "counts" });
  clicks
    .groupByKey()
    .windowedBy({ inactivityGapMs: spanMs, graceMs: spanMs })
    .count({ store: { name: "sessions", retentionMs: 3 * spanMs } })
    .toStream()
    .filter((_session, count) => count !== null)
    .map(({ key }, count) => [`count ${key}`, String(count)])
    .to(results);
}

function writePairs(name: string, pairs: KStream<string | null, string>): void {
  pairs.selectKey((_id, pairText) => `${name} ${pairText}`).to(results);
}

function firstRecords(nowMs: number): SourceRecord[] {
  const names = [
    "pages",
    "customers",
    "orders",
    "details",
    "views",
    "clicks",
    "notes",
    ...REMOVED_TOPICS,
  ];
  return names.flatMap((name, at) =>
    FIXED_IDS.map((id) => sourceRecord(name, id, `${id}:${name}`, nowMs + at)),
  );
}

/** Each order is updated in only two steps, so that no later update hides a wrong result. */
function records(random: Random, index: number, nowMs: number): SourceRecord[] {
  const row = (name: string, id: number): SourceRecord => {
    const value = `${random.integer(CUSTOMER_COUNT)}:${name}-${index}`;
    return sourceRecord(name, id, random.integer(6) === 0 ? null : value, nowMs);
  };
  const event = (name: string): SourceRecord => {
    const id =
      random.integer(4) === 0 ? random.integer(FIXED_IDS.length) : 1_000 + random.integer(40);
    return sourceRecord(name, id, `${name}-${index}`, nowMs);
  };

  const orderId = FIXED_IDS.length + (index >> 1);
  return [
    row("orders", orderId),
    row("orders", orderId),
    row("details", random.integer(orderId)),
    row("customers", random.integer(CUSTOMER_COUNT)),
    ...["views", "clicks", "notes", ADDED_TOPICS[index % ADDED_TOPICS.length]!].map(event),
    ...(index === 0 ? ADDED_TOPICS : []).flatMap((name) =>
      FIXED_IDS.map((id) => sourceRecord(name, id, `${id}:${name}`, nowMs)),
    ),
  ];
}

function lastRecords(nowMs: number): SourceRecord[] {
  return [
    ...FIXED_IDS.map((id) => sourceRecord("customers", id, "last", nowMs)),
    ...["clicks", "views"].flatMap((name) =>
      CLOSING_IDS.map((id) => sourceRecord(name, id, `${name}-${id}`, nowMs + 7 * HOUR_MS)),
    ),
  ];
}

function expectedResults(input: readonly SourceRecord[]): Map<string, string | null> {
  const recordsOf = (name: string) => input.filter((each) => each.topic.startsWith(name));
  const valuesOf = (name: string, id: string) =>
    recordsOf(name)
      .filter(({ key }) => key === id)
      .map(({ value }) => value);
  const rowOf = (name: string, id: string) => valuesOf(name, id).at(-1) ?? null;
  const orNull = (values: (string | null)[]) => (values.length === 0 ? [null] : values);

  const expected = new Map<string, string | null>();
  const expectOnce = (name: string, value: string | null): void => {
    if (value !== null) expected.set(`${name} ${value}`, value);
  };
  const expectJoins = (kind: (typeof JOIN_KINDS)[number], id: string): void => {
    const [order, clicks] = [rowOf("orders", id), valuesOf("clicks", id)];
    expected.set(`row ${kind}-${id}`, expectedJoin(kind, order, rowOf("details", id)));
    for (const click of orNull(clicks))
      for (const view of orNull(valuesOf("views", id)))
        expectOnce(`window-${kind}`, expectedJoin(kind, click, view));
    if (kind === "outerJoin") return;

    const customer = order && rowOf("customers", customerOf(order));
    expected.set(`row foreign-${kind}-${id}`, expectedJoin(kind, order, customer));
    for (const click of clicks) {
      expectOnce(`table-${kind}`, expectedJoin(kind, click, order));
      expectOnce(`global-${kind}`, expectedJoin(kind, click, rowOf("pages", id)));
    }
  };

  for (const id of new Set(input.map(({ key }) => key)))
    for (const kind of JOIN_KINDS) expectJoins(kind, id);
  for (const { key } of recordsOf("clicks"))
    expected.set(`count ${key}`, String(valuesOf("clicks", key).length));
  for (const { value } of recordsOf("notes")) expectOnce("note", value);
  return expected;
}

function expectedJoin(
  kind: (typeof JOIN_KINDS)[number],
  left: string | null,
  right: string | null,
): string | null {
  const required = { join: left && right, leftJoin: left, outerJoin: left ?? right }[kind];
  return required === null ? null : pair(left, right);
}

function customerOf(order: string): string {
  return order.trim().split(":")[0]!;
}

function pair(left: string | null, right: string | null): string {
  return `${String(left).trim()}+${String(right).trim()}`;
}
