// Thrown values and records that stress the error handling of listeners and streams.
import { createHash } from "node:crypto";
import * as fc from "fast-check";

const fail = (): never => {
  throw new Error("a getter has thrown");
};

function revokedProxy(): object {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  return proxy;
}

function cyclic(): Error {
  const error = new Error("cyclic");
  return Object.assign(error, { cause: error, message: { error } });
}

const anything = fc.anything({
  withBigInt: true,
  withNullPrototype: true,
  withMap: true,
  maxDepth: 1,
});
const property = fc.constantFrom("name", "message", "stack", "cause", "code", "constructor");

/** Functions that return a value to throw. fast-check could not print some of the values. */
export const thrownValues: fc.Arbitrary<() => unknown> = fc.oneof(
  anything.map((value) => () => value),
  fc.tuple(property, anything).map(
    ([name, value]) =>
      () =>
        Object.assign(new Error("x"), { [name]: value }),
  ),
  property.map((name) => () => Object.defineProperty(new Error("x"), name, { get: fail })),
  fc.constantFrom<() => unknown>(
    revokedProxy,
    cyclic,
    () => Symbol("thrown"),
    () => ({ toString: fail, toJSON: fail }),
    () => Object.setPrototypeOf(new Error("x"), null),
    () => new Error(incompressibleBytes(1_500_000).toString("latin1")),
  ),
);

/** Returns incompressible bytes. */
export function incompressibleBytes(length: number): Buffer {
  return createHash("shake256", { outputLength: length }).update("seed").digest();
}

/** The `max.message.bytes` of a source topic that accepts all of `values`, sent with zstd. */
export const SOURCE_LIMIT = 1_200_000;

export const values: fc.Arbitrary<() => Buffer> = fc.oneof(
  fc.nat(2_000).map((length) => () => incompressibleBytes(length)),
  // Larger than the default limit, and too close to the source topic's limit to add a header.
  fc.nat(300).map((spare) => () => incompressibleBytes(SOURCE_LIMIT - 150 - spare)),
  fc
    .integer({ min: 1_400_000, max: 3_000_000 })
    .map((length) => () => Buffer.alloc(length, "text")),
  // Repeats at a distance that only zstd's window covers, so other codecs cannot compress it.
  fc.constant(() => Buffer.alloc(1_600_000, incompressibleBytes(100_000))),
);
