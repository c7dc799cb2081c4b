import assert from "node:assert/strict";
import type { Kafka } from "@naru/client";
import type { Visitor } from "./console-browser.ts";

const HOUR_MS = 3_600_000;
const SCREEN = { width: 1360, height: 900 };

/** Creates 25 groups that need attention. Two of them will soon lose records to retention. */
export async function createUnhealthyGroups(kafka: Kafka): Promise<void> {
  const admin = kafka.admin();
  const timestamp = kafka.runtime.clock.nowMs() - 2 * HOUR_MS;
  await using producer = kafka.producer();
  for (const [topic, hours] of [
    ["brief", 5],
    ["lasting", 168],
  ] as const) {
    await admin.createTopic({ name: topic, configs: { "retention.ms": String(hours * HOUR_MS) } });
    await producer.send(Array.from({ length: 30 }, () => ({ topic, value: "x", timestamp })));
  }

  for (let offset = 0; offset < 25; offset += 1) {
    const groupId = `late-${offset}${offset % 5 === 0 ? "-with-a-long-name".repeat(5) : ""}`;
    const topic = offset < 2 ? "brief" : "lasting";
    await admin.alterConsumerGroupOffsets(groupId, [{ topic, partition: 0, offset }]);
  }
}

/** Checks that twelve rows fit on the screen, and that a click shows a row's `evidence`. */
export async function scanOverview(visitor: Visitor, evidence: RegExp): Promise<void> {
  const { page } = visitor;
  await visitor.open("");
  await page.setViewportSize(SCREEN);
  const rows = page.locator(".expandable", { hasText: "late-" });
  await rows.nth(24).getByRole("img").waitFor();
  await rows.getByRole("emphasis").nth(1).waitFor();

  const twelfth = (await rows.nth(11).boundingBox())!;
  assert.ok(twelfth.y + twelfth.height <= SCREEN.height, `the row is at ${twelfth.y}`);
  assert.equal(await rows.getByRole("emphasis").count(), 2);

  const row = rows.filter({ hasText: "late-0" });
  const details = page.getByText(evidence);
  assert.equal(await details.isVisible(), false);
  await row.getByRole("button").press("Enter");
  await details.waitFor();
}
