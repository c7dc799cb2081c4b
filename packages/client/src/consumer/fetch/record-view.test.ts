import assert from "node:assert/strict";
import { test } from "node:test";
import type { RecordCursor } from "@naru/protocol";
import { serdes } from "../../serdes/serdes.ts";
import { topic } from "../../serdes/topic.ts";
import { PayloadCopies } from "./payload-copies.ts";
import { RecordView } from "./record-view.ts";

test("a record that fails to deserialize can be logged, with its raw bytes", () => {
  const bytes = Buffer.from("{no");
  const source = {
    topic: "orders",
    partition: 0,
    timestampType: "CreateTime",
    leaderEpoch: 0,
    bytes,
    copies: new PayloadCopies(bytes),
    serdes: topic("orders", { value: serdes.json() }),
  } as const;
  const lengths = { keyAt: 0, keyLength: -1, valueAt: 0, valueLength: 3 };
  const cursor = { ...lengths, headersAt: 3, headerCount: 0 } as RecordCursor;
  const record = new RecordView(source, cursor, 7, 0);
  assert.throws(() => record.value, SyntaxError);
  const shown = record.toJSON() as { readonly value: unknown };
  assert.deepEqual(shown.value, Buffer.from("{no"));
});
