// oxlint-disable no-restricted-globals -- the dates here are data, not the clock
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { type } from "arktype";
import * as fc from "fast-check";
import * as v from "valibot";
import { z } from "zod";
import { z as z3 } from "zod/v3";
import { NO_HEADERS } from "../../records/headers.ts";
import type { Serde } from "../serde.ts";
import { json } from "./json-serde.ts";

const context = { topic: "t", isKey: false, headers: NO_HEADERS };
const at = new Date(0);
const iso = at.toJSON();

const write = (serde: Serde<unknown>, value: unknown) => serde.serialize(value, context) as string;
const read = (serde: Serde<unknown>, text: string) => serde.deserialize(Buffer.from(text), context);
const roundTrip = (serde: Serde<unknown>, value: unknown) => read(serde, write(serde, value));

describe("Date values in the JSON serde", () => {
  test("are revived only where the schema rejects the ISO string", () => {
    const schema = z.object({
      at: z.date(),
      either: z.union([z.date(), z.string()]),
      any: z.any(),
    });
    const value = roundTrip(json(schema), { at, either: at, any: at });
    assert.deepEqual(value, { at, either: iso, any: iso });
  });

  test("survive a round trip in random schemas, and are written as by JSON.stringify", async () => {
    type Case = readonly [z.ZodType, unknown];
    const { tree } = fc.letrec<{ tree: Case }>((tie) => ({
      tree: fc.oneof(
        { maxDepth: 3 },
        fc
          .date({ noInvalidDate: true })
          .chain((date) =>
            fc.constantFrom<Case>([z.date(), date], [z.string(), date.toJSON()], [z.int(), 1]),
          ),
        tie("tree").map(([item, value]): Case => [z.array(item), [value, value]]),
        tie("tree").map(([item, value]): Case => [z.union([z.boolean(), item]), value]),
        tie("tree").map(([item, value]): Case => [z.record(z.string(), item), { "a.b": value }]),
        fc
          .tuple(tie("tree"), tie("tree"))
          .map(([a, b]): Case => [z.object({ a: a[0], b: b[0] }), { a: a[1], b: b[1] }]),
      ),
    }));
    const property = fc.property(tree, ([schema, value]) => {
      assert.equal(write(json(schema), value), JSON.stringify(value));
      assert.deepEqual(roundTrip(json(schema), value), value);
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });

  test("survive a round trip in a union member that contains 40 dates", () => {
    const value = Object.fromEntries(Array.from({ length: 40 }, (_, index) => [`d${index}`, at]));
    assert.deepEqual(
      roundTrip(json(z.union([z.int(), z.record(z.string(), z.date())])), value),
      value,
    );
  });

  test("are revived in two validation passes, however many dates there are", () => {
    let count = 0;
    const schema = z.preprocess((value) => (count++, value), z.array(z.date()));
    read(json(schema), JSON.stringify(Array.from({ length: 1_000 }, () => at)));
    assert.equal(count, 2);
  });

  test("are not blamed for another field's error, and are not revived from invalid or partial dates", () => {
    const serde = json(z.object({ at: z.date(), id: z.int() }));
    assert.throws(() => read(serde, JSON.stringify({ at, id: "x" })), /schema\. id: [^;]*$/);
    assert.throws(() => read(json(z.date().min(1, "too early")), `"${iso}"`), /too early$/);
    for (const text of ["2030-02-30T00:00:00.000Z", "2030"])
      assert.throws(() => read(serde, JSON.stringify({ at: text, id: 1 })), /schema\. at: /);
  });
});

describe("URL values in the JSON serde", () => {
  const link = new URL("https://example.com/a?b=c");
  const url = z.instanceof(URL);

  test("survive a round trip if the schema validates them", () => {
    const cases: [z.ZodType, unknown][] = [
      [url, link],
      [z.url().transform((text) => new URL(text)), link],
      [z.object({ links: z.array(url), at: z.date() }), { links: [link, link], at }],
      [z.union([z.int(), z.object({ text: z.string(), link: url })]), { text: link.href, link }],
    ];
    for (const [schema, value] of cases) {
      for (const serde of [json(schema), json(schema, { stripUnknown: true })]) {
        assert.equal(write(serde, value), JSON.stringify(value));
        assert.deepEqual(roundTrip(serde, value), value);
      }
    }
  });

  test("do not make an invalid record valid, or hide its error", () => {
    const cases: [z.ZodType, unknown, RegExp][] = [
      [url, "no scheme", /does not match/],
      [z.array(z.object({ host: z.string() })), [link], /expected object, received string/],
      [z.string().max(3, "too long"), link, /too long$/],
      [z.object({ link: url, id: z.int() }), { link, id: "x" }, /schema\. id: [^;]*$/],
    ];
    for (const [schema, value, message] of cases)
      assert.throws(() => read(json(schema), JSON.stringify(value)), message);
  });

  test("do not exhaust the search for a date in a union", () => {
    const links = Object.fromEntries(Array.from({ length: 9 }, (_, index) => [index, link.href]));
    const page = z.object({ links: z.record(z.string(), z.string()), at: z.date() });
    assert.deepEqual(roundTrip(json(z.union([z.int(), page])), { links, at }), { links, at });
  });
});

describe("JSON serialization", () => {
  test("names the option lossy in each error, which then writes as JSON.stringify does", () => {
    const cases: [z.ZodType | undefined, unknown][] = [
      [undefined, NaN],
      [undefined, { mean: NaN, tags: new Set([1]), cause: new Error("x") }],
      [z.any(), [Infinity]],
      [z.instanceof(Buffer), Buffer.of(1)],
    ];
    for (const [schema, value] of cases) {
      assert.throws(() => write(json(schema), value), /serdes\.json with \{ lossy: true \}/);
      assert.equal(write(json(schema, { lossy: true }), value), JSON.stringify(value));
    }
  });

  test("validates a value against its schema even with lossy", () => {
    assert.throws(() => write(json(z.number(), { lossy: true }), NaN), /does not match/);
  });

  test("rejects a nested value that JSON would corrupt", () => {
    const values = [NaN, -Infinity, new Date(NaN), new Map(), new Set([1]), /x/, new Error("x")];
    for (const serde of [json(), json(z.any())]) {
      for (const value of values)
        assert.throws(() => write(serde, { a: [value] }), /^TypeError: topic t: value\.a\[0\] is /);
    }
  });

  test("rejects a value that consumers could not deserialize", () => {
    assert.throws(() => write(json(z.set(z.int())), new Set([1])), /value is a Set/);
    assert.throws(() => write(json(z.instanceof(Buffer)), Buffer.of(1)), /could not read it/);
    assert.throws(() => write(json(z.array(z.int().optional())), [undefined]), /could not read/);
  });

  test("accepts class instances, toJSON, omitted fields and a Map in a field that the schema strips", () => {
    class Point {
      x = 1;
    }
    const tags = Object.assign(new Set(["a"]), { toJSON: () => ["a"] });
    const value = { at, tags, point: new Point(), bytes: Buffer.of(1), none: undefined, call() {} };
    assert.equal(write(json(), value), JSON.stringify(value));
    assert.equal(
      write(json(z.object({}), { stripUnknown: false }), { cache: new Map() }),
      '{"cache":{}}',
    );
  });

  test("round-trips a small bigint as a bigint where the schema requires one", () => {
    const serde = json(z.object({ id: z.bigint(), count: z.int() }));
    assert.deepEqual(roundTrip(serde, { id: 5n, count: 5 }), { id: 5n, count: 5 });
  });

  test("accepts a value of the schema's input type, or an output that converts back to the input", () => {
    const millis = json(
      z.codec(z.int(), z.date(), { decode: (ms) => new Date(ms), encode: Number }),
    );
    assert.deepEqual([write(millis, 0), write(millis, at)], ["0", "0"]);
    const parsed = json(z.string().transform((text) => new Date(text)));
    assert.deepEqual([roundTrip(parsed, iso), roundTrip(parsed, at)], [at, at]);
    assert.throws(() => write(json(z.string().transform(Number)), 1), /does not match/);
    assert.throws(() => write(json(z.string()), at), /does not match/);
  });
});

describe("stripUnknown", () => {
  const published = (schema: z.ZodType, value: unknown) =>
    JSON.parse(write(json(schema, { stripUnknown: true }), value));

  test("removes undeclared fields at any depth, also of an entity with toJSON", () => {
    const schema = z.object({ users: z.array(z.object({ at: z.date() })), extra: z.any() });
    const entity = { at, toJSON: () => ({ at, passwordHash: "x" }) };
    const value = { users: [{ at, passwordHash: "x" }, entity], extra: { a: 1 }, token: "x" };
    assert.deepEqual(published(schema, value), {
      users: [{ at: iso }, { at: iso }],
      extra: { a: 1 },
    });
    assert.match(write(json(schema, { stripUnknown: false }), value), /passwordHash/);
  });

  test("publishes defaults, and leaves transforms to the consumer", () => {
    let nextId = 0;
    const price = z.number().transform((euros) => euros * 100);
    const schema = z.object({ price, id: z.int().default(() => ++nextId) });
    const value = published(schema, { price: 2, token: "x" });
    assert.deepEqual(value, { price: 2, id: nextId });
    assert.deepEqual(
      published(z.object({ n: z.string().transform(Number).default(0) }), { x: 1 }),
      {},
    );
  });

  test("keeps the input of a renamed field, and requires a schema", () => {
    const renamed = z.object({ a: z.int().optional() }).transform(({ a }) => ({ b: a }));
    assert.deepEqual(published(renamed, { a: 1, token: "x" }), { a: 1 });
    assert.throws(() => json({ stripUnknown: true }), /requires a schema/);
  });
});

describe("an integer beyond 2^53", () => {
  test("is a number where the schema wants one, if JavaScript prints a double that way", () => {
    const serde = json(z.object({ mass: z.number(), id: z.bigint(), any: z.any() }));
    const value = { mass: 1.2345678901234568e20, id: 10n ** 18n, any: 10n ** 18n };
    assert.deepEqual(roundTrip(serde, value), value);
  });

  test("is not rounded for a number, and the error names the option", () => {
    const text = "1234567890123456789";
    assert.throws(() => read(json(z.number()), text), /largeIntegers: "number"/);
    assert.equal(read(json(z.number(), { largeIntegers: "number" }), text), Number(text));
  });

  test("does not exhaust the search for a date among the small integers of a union", () => {
    const counts = Object.fromEntries(Array.from({ length: 9 }, (_, index) => [index, index]));
    const page = z.object({ counts: z.record(z.string(), z.int()), at: z.date() });
    assert.deepEqual(roundTrip(json(z.union([z.int(), page])), { counts, at }), { counts, at });
  });
});

test("a validator's error names the field, and quotes no value", () => {
  const schemas = [
    z.object({ card: z.enum(["a"]) }),
    z3.object({ card: z3.enum(["a"]) }),
    v.object({ card: v.boolean() }),
    v.object({ card: v.union([v.pipe(v.string(), v.email()), v.pipe(v.number(), v.maxValue(5))]) }),
    type({ card: "'a' | 'b'" }),
    type({ card: "string.email & string < 3 | number < 5" }),
    type({ card: "true", a: "1" }).or({ card: "number < 5", b: "1" }),
  ];
  for (const schema of schemas) {
    for (const card of ["4111) x\n4111", 4111])
      assert.throws(
        () => read(json(schema as never), JSON.stringify({ card })),
        ({ message }: Error) => message.includes("card") && !message.includes("4111"),
      );
  }
});
