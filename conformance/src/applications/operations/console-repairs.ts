// What an on-call engineer changes in the console. Each scenario also checks the broker's state.
import assert from "node:assert/strict";
import type { Kafka } from "@naru/client";
import { cliOutput } from "@naru/harness/cli-process";
import { untilPasses } from "@naru/harness/waiting";
import { deadLetters, KafkaListeners, Reject } from "@naru/listener";
import type { Visitor } from "./console-browser.ts";
import { WAIT_MS } from "./metrics-backends.ts";

const HOUR_MS = 3_600_000;

export const repairScenarios = {
  "a listener's dead letter is redriven by the page, and another by the page's command":
    redriveLetters,
  "no action destroys an internal topic": protectInternalTopics,
  "a reset skips one failing record, repeats none, and leaves the stopped group down":
    skipFailingRecord,
  "a reset preview counts partitions without a commit, and matches the current choice":
    previewReset,
  "a malformed header line is rejected, and nothing is produced": rejectMalformedHeaders,
};

async function redriveLetters(visitor: Visitor, kafka: Kafka): Promise<void> {
  await kafka.admin().createTopic({ name: "payments", numPartitions: 1 });
  await kafka.producer().send(["a", "b", "c"].map((value) => ({ topic: "payments", value })));
  const booked: unknown[] = [];
  let isFixed = false;
  await using listeners = new KafkaListeners(kafka);
  listeners.listen("payments", { groupId: "ledger", deadLetterTopic: true }, (value) => {
    if (!isFixed) throw new Reject("no such account");
    booked.push(value);
  });
  await listeners.start();
  const waitFor = (pendingOffsets: number[], values: string[]): Promise<void> =>
    untilPasses("the dead letters", WAIT_MS, async () => {
      const pending = await Array.fromAsync(deadLetters(kafka, "payments-dlt"));
      assert.deepEqual(
        [pending.map(({ record }) => record.offset), booked],
        [pendingOffsets, values],
      );
    });
  await waitFor([0, 1, 2], []);
  isFixed = true;

  await visitor.open("topics/payments-dlt?record=0:1");
  await visitor.waitForText("no such account");
  await visitor.find("button", "Redrive").waitFor();
  assert.equal(await visitor.find("button", "Produce again").count(), 0);
  await visitor.audit("dead-letter");
  await visitor.press("button", "Redrive");
  await visitor.waitForText(/^Destination topic: payments$/);
  await visitor.press("button", "Redrive");
  await visitor.waitForText("Sent to payments and marked as handled.");
  await waitFor([0, 2], ["b"]);

  await visitor.open("topics/payments-dlt?record=0:2");
  await visitor.waitForText("--at 0:2");
  const [, ...args] = (await visitor.page.locator(".command code").innerText()).trim().split(" ");
  await cliOutput(args);
  await waitFor([0], ["b", "c"]);
  await visitor.page.reload();
  await visitor.waitForText("Not pending.");
  assert.equal(await endOffsetOf(kafka, "payments-dlt"), 3);
}

async function protectInternalTopics(visitor: Visitor, kafka: Kafka): Promise<void> {
  const expectRejection = async (button: string, reason: string): Promise<void> => {
    await visitor.press("button", button);
    await visitor.waitForText(`The console cannot ${reason}`);
    await visitor.page.keyboard.press("Escape");
  };

  const schemaCount = await endOffsetOf(kafka, "_schemas");
  await visitor.open("topics/_schemas?tab=partitions");
  for (const [action, reason] of [
    ["Delete the topic", "delete it"],
    ["Empty the topic", "empty it"],
  ] as const) {
    await visitor.press("button", action);
    await visitor.find("textbox", "Type the topic's name").fill("_schemas");
    await expectRejection("Delete permanently", reason);
  }
  await visitor.press("button", "Add partitions");
  await expectRejection("Add", "add partitions");

  await visitor.open("topics/__consumer_offsets?tab=configuration&search=cleanup.policy");
  await visitor.press("button", "Change: cleanup.policy");
  await visitor.find("textbox", "Value").fill("delete");
  await expectRejection("Save", "remove or change");
  await visitor.press("button", "Change: cleanup.policy");
  await visitor.find("checkbox", "Reset to default").check();
  await expectRejection("Save", "remove or change");

  const admin = kafka.admin();
  assert.equal((await admin.describeTopic("_schemas")).partitions.length, 1);
  assert.equal(await endOffsetOf(kafka, "_schemas"), schemaCount);
  const [config] = await admin.describeConfigs([{ type: "topic", name: "__consumer_offsets" }]);
  assert.equal(config!.entries.get("cleanup.policy")?.value, "compact");
}

async function skipFailingRecord(visitor: Visitor, kafka: Kafka, server: string): Promise<void> {
  const topic = "accounts";
  await kafka.admin().createTopic({ name: topic, numPartitions: 1 });
  const timestamp = kafka.runtime.clock.nowMs() - HOUR_MS;
  const keys = Array.from({ length: 16 }, (_, offset) => String(offset));
  await kafka.producer().send(keys.map((key) => ({ topic, key, value: key, timestamp })));
  const completed: unknown[] = [];
  const runListener = async (failing: unknown[], completedCount: number): Promise<void> => {
    await using listeners = new KafkaListeners(kafka);
    listeners.listen(topic, { groupId: "posting", ordering: "key", concurrency: 4 }, (value) => {
      if (failing.includes(value)) throw new Error("the account is locked");
      completed.push(value);
    });
    await listeners.start();
    await untilPasses("the records", WAIT_MS, () => assert.ok(completed.length >= completedCount));
  };
  const expectDownAt = async (offset: number): Promise<void> => {
    await visitor.find("link", String(offset)).waitFor();
    assert.match(await visitor.page.locator(".verdict").innerText(), /^Down\b/);
  };
  await runListener(["2", "14"], 14);

  await visitor.page.setViewportSize({ width: 390, height: 800 });
  await visitor.open("groups/posting");
  await visitor.find("link", "2").click();
  await visitor.find("link", "Partition 0, offset 2").waitFor();
  await visitor.page.goBack();

  await visitor.press("button", "Reset offsets");
  await visitor.press("button", "Preview");
  await visitor.waitForText("Records to skip: 0. Records to reprocess: 14.");
  await visitor.choose("Move to", "Shift by");
  await visitor.find("spinbutton", "Number of records (negative to rewind)").fill("1");
  await visitor.press("button", "Preview");
  await visitor.waitForText("Records to skip: 1. Records to reprocess: 0.");
  await visitor.press("button", "Commit these offsets");
  await visitor.waitForDialogToClose();
  await expectDownAt(3);
  await visitor.page.setViewportSize({ width: 1280, height: 800 });

  await cliOutput(["group", "reset-offsets", "posting", "--to=+4", `--bootstrap-server=${server}`]);
  await expectDownAt(7);

  await runListener([], 15);
  assert.deepEqual(completed.slice(14), ["14"]);
}

async function previewReset(visitor: Visitor, kafka: Kafka): Promise<void> {
  const [admin, topic, { page }] = [kafka.admin(), "parcels", visitor];
  await admin.createTopic({ name: topic, numPartitions: 14 });
  const partitions = Array.from({ length: 56 }, (_, index) => index % 14);
  await kafka.producer().send(partitions.map((partition) => ({ topic, partition, value: "x" })));
  await admin.alterConsumerGroupOffsets("shipping", [{ topic, partition: 0, offset: 2 }]);
  const committed = async (): Promise<number[]> =>
    (await admin.listConsumerGroupOffsets("shipping")).map(({ offset }) => offset);

  await visitor.open("groups/shipping");
  await visitor.press("button", "Reset offsets");
  await visitor.choose("Move to", "An offset");
  await visitor.find("spinbutton", "Offset").fill("1800000000000");
  await visitor.press("button", "Preview");
  await visitor.waitForText("beyond the end of every selected partition");

  // The response for the first choice is held back until the second has its plan.
  const held = Promise.withResolvers<() => Promise<void>>();
  await page.route(/resetPlan.*to=earliest/, (route) => held.resolve(() => route.continue()), {
    times: 1,
  });
  await visitor.choose("Move to", "Earliest offset");
  await visitor.press("button", "Preview");
  const release = await held.promise;
  await visitor.choose("Move to", "Latest offset");
  await visitor.press("button", "Preview");
  await visitor.waitForText("Records to skip: 54. Records to reprocess: 0.");
  await release();

  await visitor.press("button", "Show more");
  await page.getByRole("dialog").getByText("parcels-13").waitFor();
  assert.deepEqual(await committed(), [2]);
  await visitor.press("button", "Commit these offsets");
  await visitor.waitForDialogToClose();
  assert.deepEqual(await committed(), Array(14).fill(4));
}

async function rejectMalformedHeaders(visitor: Visitor, kafka: Kafka): Promise<void> {
  await kafka.admin().createTopic({ name: "notes", numPartitions: 1 });
  await visitor.open("topics/notes");
  await visitor.press("button", "Produce a record");
  // The schema registry has been stopped.
  await visitor.choose("Key and value format", "Text without a schema");
  const produce = async (headers: string): Promise<void> => {
    await visitor.find("textbox", "Headers (one name=value per line)").fill(headers);
    await visitor.press("button", "Produce");
  };

  for (const line of ["trace-id: 7", "=7", "token: YQ=="]) {
    await produce(`a=1\n${line}`);
    await visitor.waitForText(`Line 2 does not have the form name=value: ${line}`);
  }
  assert.equal(await endOffsetOf(kafka, "notes"), 0);

  await produce("a=1\n\nb = x=y\nempty=\n");
  await visitor.find("heading", "Partition 0, offset 0").waitFor();
  await using consumer = kafka.consumer({ groupId: null });
  await consumer.assign([{ topic: "notes", partition: 0 }]);
  const [record] = await Array.fromAsync(consumer.records({ until: "end" }));
  assert.deepEqual(
    record!.headers.map(([name, value]) => [name, String(value)]),
    [
      ["a", "1"],
      ["b", "x=y"],
      ["empty", ""],
    ],
  );
}

async function endOffsetOf(kafka: Kafka, topic: string): Promise<number> {
  return (await kafka.admin().listOffsets([{ topic, partition: 0 }]))[0]!.offset;
}
