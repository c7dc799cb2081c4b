// User workflows in the console. They run in order on one cluster, which starts empty.
import assert from "node:assert/strict";
import type { Kafka } from "@naru/client";
import { createManyTopics, writeVisits } from "@naru/harness/console/sample-data";
import { numbers, ShareQueue, take } from "@naru/harness/share-queue";
import { LagFixture } from "../../../../packages/monitor/test/lag-fixture.ts";
import type { Visitor } from "./console-browser.ts";

const MARKUP = "<img src=x onerror=alert(1)>";

export const consoleScenarios: Readonly<
  Record<string, (visitor: Visitor, kafka: Kafka, size: { isLong: boolean }) => Promise<void>>
> = {
  async "an empty cluster shows the first steps; a topic is created, extended, configured and deleted"(
    visitor,
    kafka,
  ) {
    await visitor.open("");
    await visitor.waitForText("naru topic create greetings");
    await visitor.audit("first-steps");
    await visitor.press("button", "Create a topic");
    await visitor.find("textbox", "Name").fill("draft");
    await visitor.press("button", "Create");
    await visitor.press("link", "Partitions");
    await visitor.press("button", "Add partitions");
    await visitor.press("button", "Add");
    await visitor.page.getByRole("row").nth(2).waitFor();
    await visitor.press("link", "Configuration");
    await visitor.search("retention");
    await visitor.press("button", "Change: retention.ms");
    await visitor.find("textbox", "Value").fill("5400000");
    await visitor.press("button", "Save");
    await visitor.waitForDialogToClose();
    await visitor.search("5400000");
    await visitor.waitForText("1 h 30 min");
    await visitor.audit("configuration");
    await visitor.press("button", "Delete the topic");
    assert.ok(await visitor.find("button", "Delete permanently").isDisabled());
    await visitor.find("textbox", "Type the topic's name").fill("draft");
    await visitor.press("button", "Delete permanently");
    await visitor.waitForText("There are no topics yet.");
    assert.deepEqual(
      (await kafka.admin().listTopics()).map(({ name }) => name),
      ["_schemas"],
    );
  },

  async "one record among many is found by text and by expression, and the URL holds the search"(
    visitor,
    kafka,
    { isLong },
  ) {
    await writeVisits(kafka, isLong ? 1_000_000 : 50_000);
    await visitor.open("topics/visits");
    await visitor.press("button", "Show more");
    await visitor.waitForText("Shown: 100");
    await visitor.search("seoul");
    await visitor.waitForText(/^Shown: 1$/);
    await visitor.audit("records");
    await visitor.choose("Search by", "Expression");
    await visitor.search('record.valeu.city == "Seoul"');
    await visitor.waitForText("Column 8: unknown field 'valeu'");
    await visitor.search('record.value.city == "Seoul"');
    await visitor.page.reload();
    await visitor.waitForText('{"id":777,');
  },

  async "a record is produced, resent and seen live, and each dialog names the topic"(
    visitor,
    kafka,
  ) {
    await kafka.admin().createTopic({ name: "mail" });
    await visitor.open("topics/mail?from=live");
    await visitor.waitForText("Listening");
    await visitor.press("button", "Produce a record");
    await visitor.find("textbox", "Value").fill('{"id":9007199254740993}');
    await visitor.waitForText("Destination topic: mail");
    await visitor.audit("produce");
    await visitor.press("button", "Produce");
    await visitor.waitForText('"id": 9007199254740993');
    await visitor.audit("record");
    await visitor.press("button", "Produce again");
    await visitor.waitForText("Destination topic: mail");
    await visitor.press("button", "Produce");
    await visitor.find("heading", "Partition 0, offset 1").waitFor();
    await visitor.page.keyboard.press("Escape");
    await visitor.find("link", "Partition 0, offset 1").waitFor();
    await visitor.press("button", "Stop");
    await visitor.waitForText("Stopped. Shown: 2");
    await visitor.choose("From", "Oldest");
    await visitor.waitForText(/^Shown: 2$/);
  },

  async "lag grows and shrinks; offsets are reset after a preview, once the group is empty"(
    visitor,
    kafka,
  ) {
    const fixture = new LagFixture(kafka, "billing");
    await fixture.create();
    await fixture.commit(0);
    await visitor.open("groups/billing");
    await visitor.waitForText("from 0 to 0, maximum 0");
    await fixture.write(1_200);
    await visitor.waitForText("from 0 to 1,200, maximum 1,200");
    await fixture.commit(900);
    await visitor.waitForText("from 0 to 300, maximum 1,200");
    await visitor.page.getByText("Show as table").first().press("Enter");
    await visitor.audit("group");
    const member = await fixture.join();
    await visitor.press("button", "Reset offsets");
    await visitor.waitForText("Stop its consumers first.");
    await member.close();
    await visitor.press("button", "Preview");
    await visitor.waitForText("Records to reprocess: 900.");
    await visitor.audit("reset");
    const committed = async (): Promise<number> =>
      (await fixture.admin.listConsumerGroupOffsets("billing"))[0]!.offset;
    assert.equal(await committed(), 900);
    await visitor.press("button", "Commit these offsets");
    await visitor.waitForDialogToClose();
    assert.equal(await committed(), 0);
    await visitor.waitForText(/rebalances: [1-9]/);
  },

  async "markup in the name of a topic or a group, and in a record, is shown as text"(
    visitor,
    kafka,
  ) {
    const { partition, offset } = await kafka
      .producer()
      .send({ topic: "visits", key: MARKUP, value: MARKUP, headers: { [MARKUP]: MARKUP } });
    await kafka
      .admin()
      .alterConsumerGroupOffsets(`../${MARKUP}?#%`, [{ topic: "visits", partition, offset }]);
    for (const view of [
      `topics/${encodeURIComponent(MARKUP)}`,
      `topics/visits?record=${partition}:${offset}`,
      "groups",
    ]) {
      await visitor.open(view);
      await visitor.waitForText(MARKUP);
      assert.equal(await visitor.page.locator("main img").count(), 0);
    }
    await visitor.audit("groups");
    await visitor.press("link", `../${MARKUP}?#%`);
    await visitor.waitForText(`visits-${partition}`);
  },

  async "a broker shows its configuration with the source of each value"(visitor) {
    await visitor.open("brokers");
    await visitor.press("link", "Broker 1");
    await visitor.search("group.initial");
    await visitor.waitForText("Static broker config");
    await visitor.audit("broker");
  },
};

/** Opens a share group with a member, then resets its offsets. */
export async function resetShareGroup(visitor: Visitor, kafka: Kafka): Promise<void> {
  const queue = new ShareQueue("workers", kafka);
  await queue.create(numbers(7));
  await using member = queue.explicitConsumer();
  await member.accept(await take(member, 7));
  await visitor.open("groups");
  await visitor.waitForText("Share group");
  await visitor.open("groups/workers");
  await visitor.waitForText("workers-0");
  await visitor.audit("share-group");
  await member.close();
  await visitor.press("button", "Reset offsets");
  await visitor.press("button", "Preview");
  await visitor.waitForText("Records to reprocess: 7.");
  await visitor.audit("share-reset");
  await visitor.press("button", "Commit these offsets");
  await visitor.waitForDialogToClose();
  assert.equal((await kafka.admin().listShareGroupOffsets("workers"))[0]?.lag, 7);
}

/** Empties the topic invoices, and deletes a group that has consumed it. */
export async function emptyTopicAndDeleteGroup(visitor: Visitor, kafka: Kafka): Promise<void> {
  const admin = kafka.admin();
  await admin.alterConsumerGroupOffsets("retired", [
    { topic: "invoices", partition: 0, offset: 1 },
  ]);
  const confirm = async (kind: string, name: string): Promise<void> => {
    assert.ok(await visitor.find("button", "Delete permanently").isDisabled());
    await visitor.find("textbox", `Type the ${kind}'s name`).fill(name);
    if (kind === "topic") await visitor.audit("confirmation");
    await visitor.press("button", "Delete permanently");
  };

  await visitor.open("topics/invoices");
  await visitor.press("button", "Empty the topic");
  await confirm("topic", "invoices");
  await visitor.waitForText("No records were found.");

  await visitor.open("groups/retired");
  await visitor.press("button", "Delete the group");
  await confirm("group", "retired");
  await visitor.find("link", "billing").waitFor();
  await visitor.find("link", "retired").waitFor({ state: "detached" });
  assert.deepEqual(await admin.listConsumerGroupOffsets("retired"), []);
}

/** Must run last, because the many topics make the cluster slow to start. */
export async function findTopicAmongMany(
  visitor: Visitor,
  kafka: Kafka,
  count: number,
): Promise<void> {
  await createManyTopics(kafka, { count });
  await visitor.open("topics?search=topic-");
  await visitor.waitForText(`100 of ${count.toLocaleString("en")}`);
  await visitor.search(`c-${count - 1}`);
  await visitor.page.getByRole("row").nth(2).waitFor({ state: "detached" });
  await visitor.audit("topics");
  await visitor.press("link", `topic-${count - 1}`);
  await visitor.waitForText("No records were found.");
}
