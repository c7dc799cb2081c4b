import assert from "node:assert/strict";
import { test } from "node:test";
import { SentSubscriptions } from "./sent-subscriptions.ts";

test("the last 50,000 rows and the pinned rows are kept, and older rows are evicted", () => {
  const sent = new SentSubscriptions();
  const subscription = { hash: null, isResponseCertain: true, timestamp: 0, mayRepeat: false };

  sent.pin("pinned", subscription);
  sent.pin("0", subscription);
  for (let row = 0; row <= 100_000; row += 1) sent.set(String(row), subscription);

  assert.deepEqual(
    ["pinned", "0", "49999", "50000"].filter((key) => sent.get(key)),
    ["pinned", "50000"],
  );
});
