import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { emailsInVirtualTime, requestAndReply, sendAndListen } from "./usage/type-checks.ts";

test("every overload of send reaches listeners, as a string or deserialized by the topic's serde", () =>
  withSimulatedBroker(3, async (_sim, kafka) => {
    const seen = await sendAndListen(kafka, "t");
    const event = '{"orderId":"100","kind":"created"}';
    const expected = [
      "partition 2",
      `- ${event}`,
      `100 ${event}`,
      `100 ${event}`,
      `100 ${event}`,
      "100 ",
      "order 100 12",
      "order 100 undefined",
      "- last",
    ];
    assert.deepEqual(seen.toSorted(), expected.toSorted());
    await kafka.close();
  }));

test("the email listener retries a failing record and passes it to its dltHandler", async () => {
  assert.deepEqual(await emailsInVirtualTime(), ["sent good", "dead bad: Error, no such mailbox"]);
});

test("a request resolves to its reply", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    assert.deepEqual(await requestAndReply(kafka), ['{"total":12}', "12"]);
  }));
