import { SimulatedRandom } from "@naru/runtime/simulated";
import { indexes, sum } from "../statistics.ts";

const ORDER_BYTES = 1_024;
/** More than fit in the largest batch, so that repeated records do not inflate compression. */
const ORDER_COUNT = 2_048;
const cities = ["Seoul", "Lisbon", "Nairobi", "Toronto", "Osaka", "Hamburg", "Lima", "Perth"];
const colours = ["red", "navy", "olive", "black", "white", "amber", "grey"];
const goods = ["kettle", "notebook", "desk lamp", "rain jacket", "backpack", "teapot", "cable"];

/** Returns deterministic JSON orders of exactly 1 KB each. */
export function jsonOrders(): Uint8Array[] {
  const random = new SimulatedRandom("orders");
  const pick = (choices: readonly string[]): string => choices[random.integer(choices.length)]!;
  const hex = (length: number): string =>
    Buffer.from(random.bytes(new Uint8Array(length)))
      .toString("hex")
      .slice(0, length);

  return indexes(ORDER_COUNT).map(() => {
    const order = {
      orderId: hex(32),
      placedAt: 1_767_225_600_000 + random.integer(2 ** 31),
      customer: {
        id: random.integer(10 ** 7),
        email: `${hex(10)}@example.com`,
        city: pick(cities),
      },
      items: indexes(10).map(() => ({
        sku: hex(8),
        name: `${pick(colours)} ${pick(goods)}`,
        quantity: 1 + random.integer(5),
        priceCents: 99 + random.integer(20_000),
      })),
      signature: "",
    };

    order.signature = hex(ORDER_BYTES - JSON.stringify(order).length);
    return Buffer.from(JSON.stringify(order));
  });
}

export function meanBytes(payloads: readonly Uint8Array[]): number {
  return sum(payloads.map(({ length }) => length)) / payloads.length;
}
