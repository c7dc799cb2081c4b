// Schema libraries report errors differently. With each, dates and stripUnknown must work.
import assert from "node:assert/strict";
import { type } from "arktype";
import { serdes } from "naru/client";
import * as v from "valibot";
import { z } from "zod";
import { z as z3 } from "zod/v3";

const context = { topic: "events", isKey: false, headers: [] };
const at = new Date(0);
const value = { events: [{ at, note: at.toJSON() }, { count: 1 }] };
const withSecrets = { secret: 1, events: value.events.map((each) => ({ ...each, secret: 2 })) };
const eventsOf = ({ object, array, union, date, string, number }) =>
  object({
    events: array(union([object({ at: date(), note: string() }), object({ count: number() })])),
  });
const arktype = type({
  events: type({ at: "Date", note: "string" }).or({ count: "number" }).array(),
});

function roundTrip(serde, sent) {
  const text = serde.serialize(sent, context);
  assert.equal(text, JSON.stringify(value));
  assert.deepEqual(serde.deserialize(Buffer.from(text), context), value);
}

for (const schema of [z, z3, v].map(eventsOf)) {
  roundTrip(serdes.json(schema), value);
  roundTrip(serdes.json(schema, { stripUnknown: true }), withSecrets);
}
roundTrip(serdes.json(arktype), value);
const user = serdes.json(type({ "+": "delete", name: "string" }), { stripUnknown: true });
assert.equal(user.serialize({ name: "a", secret: 1 }, context), '{"name":"a"}');
