import { topic } from "@naru/client";
import type { Random, Runtime } from "@naru/runtime";
import { StreamsBuilder } from "@naru/streams";
import {
  PARTITION_COUNT,
  results,
  sourceRecord,
  stringSerdes,
  type Application,
  type SourceRecord,
} from "./application.ts";

const LOOKUP_MS_MAX = 400;
const PRODUCT_COUNT = 4;

/** Lookups and foreign-key joins. The ledger is computed from the input, without the library. */
export const enrichment: Application = {
  sourceTopics: ["visits", "carts", "products"],
  repartitionCount: 4,
  builder,
  records,
  expectedResults,
};

function builder({ clock, random }: Runtime): StreamsBuilder {
  const topology = new StreamsBuilder();
  const lookUp = (value: string | null) =>
    clock.after(random.integer(LOOKUP_MS_MAX)).then(() => value);
  // A paused machine must not fail with a timeout.
  const limits = { concurrency: 3, timeoutMs: 600_000 };

  // No state precedes these calls, so commits do not wait for them.
  const visits = topology
    .stream(topic("visits", stringSerdes))
    .mapValuesAsync(lookUp, limits)
    .mapValuesAsync(lookUp, limits);
  // Each visit is written with its rank among its user's visits, which also checks their order.
  const counts = visits.groupByKey().count({ store: "counts" });
  visits
    .join(counts, (visit, rank) => ({ visit, rank }))
    .map((_user, { visit, rank }) => [`visit ${visit}`, String(rank)])
    .to(results);

  const carts = topology.table(topic("carts", stringSerdes));
  const products = topology.table(topic("products", stringSerdes));
  const options = {
    otherPartitioner: (_topic: string, key: string) => Number(key) % PARTITION_COUNT,
  };
  carts
    .join(products, productOf, joinValues, options)
    .toStream((id) => `row inner-${id}`)
    .mapValuesAsync(lookUp, limits)
    .to(results);
  carts
    .leftJoin(products, productOf, joinValues, options)
    .toStream((id) => `row left-${id}`)
    .to(results);
  return topology;
}

/** Each cart is updated in only two steps, so that no later update hides a wrong result. */
function records(random: Random, index: number, nowMs: number): SourceRecord[] {
  const orDeleted = (value: string): string | null => (random.integer(6) === 0 ? null : value);
  // Half of the carts refer to a product that never exists.
  const product = random.integer(2 * PRODUCT_COUNT);
  return [
    ...["a", "b"].flatMap((part) => [
      sourceRecord("visits", random.integer(4), `${index}${part}`, nowMs),
      sourceRecord("carts", index >> 1, orDeleted(`${product}:${index}${part}`), nowMs),
    ]),
    sourceRecord("products", random.integer(PRODUCT_COUNT), orDeleted(`price-${index}`), nowMs),
  ];
}

function expectedResults(input: readonly SourceRecord[]): Map<string, string | null> {
  const recordsOf = (name: string): SourceRecord[] => input.filter((each) => each.topic === name);
  const rowsOf = (name: string) => new Map(recordsOf(name).map(({ key, value }) => [key, value]));
  const expected = new Map<string, string | null>();

  for (const visits of Map.groupBy(recordsOf("visits"), ({ key }) => key).values())
    for (const [at, { value }] of visits.entries()) expected.set(`visit ${value}`, String(at + 1));

  const products = rowsOf("products");
  for (const [id, cart] of rowsOf("carts")) {
    const product = cart && (products.get(productOf(cart)) ?? null);
    expected.set(`row left-${id}`, cart && joinValues(cart, product));
    expected.set(`row inner-${id}`, cart && product && joinValues(cart, product));
  }
  return expected;
}

function productOf(cart: string): string {
  return cart.split(":")[0]!;
}

function joinValues(cart: string, product: string | null): string {
  return `${cart} ${product}`;
}
