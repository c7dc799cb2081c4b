// Only type-checked, never run. Operators with a serde whose input and output types differ.
import { serdes, topic, type Serde } from "@naru/client";
import { StreamsBuilder, type KStream, type KTable } from "@naru/streams";

type In = { n: bigint | number; unit?: string };
type Out = { n: bigint; unit: string };
declare const value: Serde<In, Out>;

const builder = new StreamsBuilder();
const events = builder
  .stream(topic("events", { key: serdes.string, value }))
  .filter((_key, event) => event !== null);
const names = builder.table(topic("names", { key: value, value: serdes.string }));
const groups = events.groupByKey({ value });
const zero = () => ({ n: 0n, unit: "" });

// A function that returns the output type keeps it.
groups
  .aggregate(zero, (_key, { n, unit }, sum) => ({ n: sum.n + n, unit }), { value })
  .mapValues(({ n }) => n + 1n);
events
  .selectKey((_key, event) => ({ ...event }), { key: value })
  .join(names, (_event, name) => name);
events.mapValues((event) => ({ ...event }), { value }).mapValues(({ n }) => n + 1n);
events.mapValuesAsync(async (event) => event, { value }).mapValues(({ n }) => n + 1n);
events.flatMapValues((event) => [event], { value }).mapValues(({ n }) => n + 1n);
events.map((_key, event) => [event, event], { key: value, value }).mapValues((a, b) => a.n + b.n);
names.join(names, zero, { value }).mapValues(({ n }) => n + 1n);
names.mapValues((name) => (name === "" ? null : zero()), { value }).mapValues(({ n }) => n + 1n);
events.map((_key, event) => [event, 1], { key: value }).join(names, (count) => count + 1);
events.flatMap((key, event) => [[key, event]], { value }).mapValues(({ n }) => n + 1n);
names
  .groupBy((key, name) => [name, key], { value })
  .reduce(
    (a, b) => ({ ...a, n: a.n + b.n }),
    (a) => a,
  );

// A function may also return the input type. Only TypeScript 7.0 infers it without an annotation.
events
  .mapValues((event): In => ({ n: Number(event.n) }), { value })
  .to(topic("out", { key: serdes.string, value }));
events.mapValues(({ n }): In => ({ n }), { value }).mapValues(({ unit }) => unit);
events.mapValues((event) => event, { value }) satisfies KStream<string | null, In>;
events.mapValues<In>(() => ({ n: 1 }), { value });
events.mapValues<Out>(zero, { value });
names.mapValues((name): In | null => (name === "" ? null : { n: 1 }), { value });
groups.aggregate(
  (): In => ({ n: 0 }),
  (_key, _event, sum) => ({ n: Number(sum.n) + 1 }),
  { value },
);
groups.aggregate(
  (): In => ({ n: 0n }),
  (_key, { n }, sum) => ({ n, unit: sum.unit ?? "" }),
  { value },
);
groups.aggregate(zero, (_key, _event, sum) => ({ n: Number(sum.n) + 1 }), { value });
groups.aggregate<Out>(zero, (_key, event) => event, { value });
groups.aggregate(
  () => null,
  (_key, event) => event,
  { value },
);

// Serdes with one type, which may come from the function.
events.mapValues(zero, { value: serdes.json() }).mapValues(({ n }) => n + 1n);
events.flatMapValues(() => [zero()], { value: serdes.json() }).mapValues(({ n }) => n + 1n);
events.selectKey(zero, { key: serdes.json() }).selectKey(({ unit }) => unit);
events.groupBy(zero, { key: serdes.json(), value: serdes.json() }).count() satisfies KTable<
  Out,
  number
>;
events.map(() => ["k", zero()], { value: serdes.json() });
events.mapValues((): Out | null => null, { value: serdes.json() });
events.mapValues((): { a: 1 } | { b: 2 } => ({ a: 1 }), { value: serdes.json() });
groups.aggregate(
  () => new Set<string>(),
  (_key, { unit }, all) => all.add(unit),
  { value: serdes.json() },
);
groups.aggregate(
  (): Record<string, number> => ({}),
  (_key, { unit }, all) => ({ ...all, [unit]: 1 }),
  { value: serdes.json() },
);
export const collect = <V>(stream: KStream<string, V>, serde: Serde<V[]>): KTable<string, V[]> =>
  stream.groupByKey().aggregate(
    (): V[] => [],
    (_key, item, all) => [...all, item],
    { value: serde },
  );
names.mapValues(zero, { value: serdes.json(), store: "rows" }).mapValues(({ n }) => n + 1n);
names.join(names, zero, { value: serdes.json() }).mapValues(({ n }) => n + 1n);
events.join(groups.count(), zero, { value: serdes.json() }).mapValues(({ n }) => n + 1n);
groups.aggregate(
  () => 0,
  (_key, _event, sum) => sum + 1,
  { value: serdes.json() },
);
groups.aggregate(
  (): Out | null => null,
  (_key, event, last) => last ?? event,
  { value: serdes.json() },
);
groups.aggregate<Out>(zero, (_key, event) => event, { value: serdes.json() });
groups.aggregate<Out | null>(zero, () => null, { value });
groups.aggregate(zero, (_key, { n }, sum) => ({ ...sum, n }), { value: serdes.json() });
groups.aggregate(
  () => [],
  (_key, { unit }, all) => [...all, unit],
  { value: serdes.json<string[]>() },
) satisfies KTable<string, string[]>;
events.mapValues(({ unit }) => ({ kind: "a", unit }), {
  value: serdes.json<{ kind: "a" | "b"; unit: string }>(),
});
events.mapValues(({ unit }) => unit, {
  value: { serialize: (unit) => unit.trim(), deserialize: (bytes) => bytes.toString() },
});
events.mapValues(({ unit }) => (unit === "" ? null : 1), { value: serdes.long });
groups.aggregate(zero, (_key, _event, sum: In): In => sum, { value });
groups.aggregate(
  () => 0,
  (_key, _event, sum: number | null) => (sum === 9 ? null : 1),
  { value: serdes.long },
);
groups.aggregate(
  () => 0,
  (_key, _event, sum) => sum + 1,
  { value: serdes.long },
) satisfies KTable<string, number>;
events.mapValues(({ unit }) => JSON.parse(unit), { value }).mapValues(({ n }) => n);
events
  .join(events, (a, b) => ({ ...a, n: b.n }), { value, withinMs: 1, graceMs: 0 })
  .mapValues(({ n }) => n + 1n);
events.leftJoin(groups.count(), (_event, count): In => ({ n: count ?? 0 }), { value });

// @ts-expect-error -- the next operator receives the function's result, which is not a bigint
events.mapValues(() => ({ n: 1 }), { value }).mapValues(({ n }) => n + 1n);
// @ts-expect-error -- the serde does not accept the result
events.mapValues(({ unit }) => ({ n: unit }), { value });
// @ts-expect-error -- the serde does not accept the aggregate
groups.aggregate(zero, String, { value });
// @ts-expect-error -- the aggregate differs from the initial value
groups.aggregate(zero, String);
