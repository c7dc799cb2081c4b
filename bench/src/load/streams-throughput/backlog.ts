import { inputTopics, type Load } from "./throughput-load.ts";

/** Number of records between an order and its payment. It is odd, because the topics alternate. */
const PAYMENT_DISTANCE = 2_001;

/** The value of an order or a payment. */
export interface Order {
  readonly id: string;
  readonly item: string;
  readonly currency: string;
  readonly country: string;
  readonly cents: number;
  readonly quantity: number;
}

/** The fields of an input record that determine the results. */
export interface InputEvent {
  readonly index: number;
  readonly topic: string;
  readonly key: string;
  readonly timestamp: number;
  readonly cents: number;
}

/** Yields the same events on every call, in timestamp order. Only a join has payments. */
export function* eventsOf(load: Load, startMs: number): Iterable<InputEvent> {
  for (let index = 0; index < load.recordCount; index += 1) {
    const isPayment = load.shape === "join" && index % 2 === 1;
    const customer = scramble(isPayment ? index - PAYMENT_DISTANCE : index) % load.keyCount;
    yield {
      index,
      topic: isPayment ? inputTopics.payments : inputTopics.orders,
      key: `customer-${randomHex(customer)}`,
      timestamp: startMs + index * load.stepMs,
      cents: 1 + (scramble(~index) % 9_000),
    };
  }
}

/** Yields the events as records with JSON values. */
export function* recordsOf(
  events: Iterable<InputEvent>,
): Iterable<{ topic: string; key: string; value: string; timestamp: number }> {
  for (const { index, topic, key, timestamp, cents } of events) {
    const order: Order = {
      id: `${randomHex(index)}-${randomHex(index + 1e8)}-${randomHex(index + 2e8)}`,
      item: `product-${index % 977}`,
      currency: "EUR",
      country: "PT",
      cents,
      quantity: 1 + (index % 5),
    };
    yield { topic, key, timestamp, value: JSON.stringify(order) };
  }
}

const hexOfUint16 = Array.from({ length: 2 ** 16 }, (_, at) => at.toString(16).padStart(4, "0"));

function randomHex(seed: number): string {
  const bits = scramble(seed);
  return hexOfUint16[bits >>> 16]! + hexOfUint16[bits & 0xffff]!;
}

/** MurmurHash3's finalizer, which maps distinct 32-bit integers to distinct results. */
function scramble(seed: number): number {
  const first = Math.imul(seed ^ (seed >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return (second ^ (second >>> 16)) >>> 0;
}
