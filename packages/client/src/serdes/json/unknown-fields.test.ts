// oxlint-disable no-restricted-globals -- the dates are data, and the warning goes to the process
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { type } from "arktype";
import * as v from "valibot";
import { z } from "zod";
import { NO_HEADERS } from "../../records/headers.ts";
import { json, type JsonOptions } from "./json-serde.ts";

const warn = mock.method(process, "emitWarning", () => {});

function write(schema: z.ZodType, value: unknown, options?: JsonOptions, topic = "t"): unknown {
  return json(schema, options).serialize(value, { topic, isKey: false, headers: NO_HEADERS });
}

test("unknown fields are dropped, and the others keep their order and get no defaults", () => {
  const user = z.object({ a: z.int(), b: z.int(), c: z.int().default(3) });
  const value = { users: [{ b: 2, hash: "x", a: 1 }], constructor: "x" };
  assert.equal(write(z.object({ users: z.array(user) }), value), '{"users":[{"b":2,"a":1}]}');
});

test("each dropped field is logged once by name, unless stripUnknown is set", () => {
  const schema = z.record(z.string(), z.object({}));
  warn.mock.resetCalls();

  for (const stripUnknown of [true, false]) write(schema, { a: { x: 1 } }, { stripUnknown }, "u");
  for (const key of ["a", "b"])
    write(schema, { [key]: { hash: "secret", none: undefined } }, {}, "u");

  assert.equal(warn.mock.callCount(), 1);
  assert.match(String(warn.mock.calls[0]!.arguments[0]), /^topic u: the field a\.hash is not sent/);
});

test("a transform gets the fields that it renames, combines or hides", () => {
  class Price {
    readonly #cents: unknown;
    constructor(cents: unknown) {
      this.#cents = cents;
    }
    get euros(): number {
      return Number(this.#cents) / 100;
    }
  }
  let nextId = 0;
  const input = z.object({ old_name: z.object({ n: z.int() }), cents: z.int().optional() });
  const transforms: ((value: z.infer<typeof input>) => unknown)[] = [
    ({ old_name, cents }) => ({ oldName: old_name, cents }),
    ({ old_name, cents }) => ({ other: old_name, total: cents, id: ++nextId }),
    ({ old_name, cents }) => `${old_name.n} ${cents}`,
    ({ cents }) => new Price(cents),
  ];

  for (const transform of transforms) {
    const value = { old_name: { n: 1, hash: "x" }, cents: 2, token: "x" };
    assert.equal(write(input.transform(transform), value), '{"old_name":{"n":1},"cents":2}');
  }
});

test("an entity loses its unknown fields, also circular ones, and keeps what toJSON masks", () => {
  class Row {
    readonly at = new Date(0);
    readonly card = "4111";
    readonly hash = "x";
  }
  const schema = z.object({ at: z.date(), card: z.string() });
  const row = { at: new Date(0), card: "4111", owner: {} };
  row.owner = row;
  const masked = Object.assign(new Row(), { toJSON: () => ({ at: row.at, card: "*", hash: "x" }) });

  const expected = '{"at":"1970-01-01T00:00:00.000Z","card":"4111"}';
  assert.equal(write(schema, new Row()), expected);
  assert.equal(write(schema, row), expected);
  assert.equal(write(schema, masked), expected.replace("4111", "*"));
});

test("the error for too many renamed fields names stripUnknown: false", () => {
  const schema = z.record(z.string(), z.int()).transform((counts) => Object.entries(counts));
  const value = Object.fromEntries(Array.from({ length: 300 }, (_, at) => [`k${at}`, at]));

  assert.throws(() => write(schema, value), /stripUnknown: false/);
  assert.equal(write(schema, value, { stripUnknown: false }), JSON.stringify(value));
});

test("Valibot drops unknown fields, and ArkType does if its schema deletes them", () => {
  const value = { a: 1, hash: "x" };
  for (const schema of [v.object({ a: v.number() }), type({ "+": "delete", a: "number" })])
    assert.equal(write(schema as never, value), '{"a":1}');
  assert.equal(write(type({ a: "number" }) as never, value), JSON.stringify(value));
});

test("a declared field is sent even if it does not change the output", () => {
  const schema = z
    .object({ qty: z.int().optional() })
    .transform(({ qty }) => ({ count: qty ?? 1 }));
  assert.equal(write(schema, { qty: 1, hash: "x" }), '{"qty":1}');
});

test("an unknown field is dropped even if its name resembles one of the output", () => {
  const account = z.object({ apiKey: z.string().default("") });
  assert.equal(write(account, { api_key: "secret" }), "{}");

  const list = z.object({ a: z.int() }).transform(({ a }) => [a]);
  assert.equal(write(list, { a: 1, keys: "secret" }), '{"a":1}');
});

test("an optional field that a transform removes is not sent", () => {
  const user = z.object({ id: z.int(), hash: z.string().optional() });
  assert.equal(
    write(
      user.transform(({ id }) => ({ id })),
      { id: 1, hash: "secret" },
    ),
    '{"id":1}',
  );
});

test("a field that only another variant declares is dropped below a renamed field", () => {
  const item = z.union([
    z.object({ kind: z.literal("card"), pan: z.string() }),
    z.object({ kind: z.literal("cash") }),
  ]);
  const order = z
    .object({ line_items: z.array(item) })
    .transform((each) => ({ lineItems: each.line_items }));
  const items = ["card", "cash"].map((kind) => ({ kind, pan: "1" }));

  assert.equal(
    write(order, { line_items: items }),
    '{"line_items":[{"kind":"card","pan":"1"},{"kind":"cash"}]}',
  );
});
