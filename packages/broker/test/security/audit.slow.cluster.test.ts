import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { startCluster } from "@naru/testing";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { withSecureBroker, passwords } from "./simulated-secure-broker.ts";

after(removeAllDirectories);

function newFile(): string {
  return path.join(newDirectory("audit"), "audit.jsonl");
}

function eventsIn(file: string): Record<string, unknown>[] {
  const lines = fs.readFileSync(file, "utf8").trimEnd().split("\n");
  return lines.map((line) => JSON.parse(line) as Record<string, unknown>);
}

test("the audit file records authentications, denials and changes without secrets, and is recreated when moved", async () => {
  const file = newFile();
  const broker = await startBroker({
    security: { users: passwords },
    config: { "naru.audit.file": file },
  });
  fs.renameSync(file, `${file}.1`);
  {
    await using root = new Kafka(broker.clientOptions());
    await using bob = new Kafka(broker.clientOptions("bob"));
    await root.admin().createTopic({ name: "t", configs: { "retention.ms": "1000" } });
    await root.admin().incrementalAlterConfigs([
      { type: "topic", name: "t", set: { "retention.ms": "2000" } },
      { type: "broker", name: "1", set: { "own.secret": "hunter2" } },
    ]);
    await root
      .admin()
      .alterUserScramCredentials([
        { user: "carol", mechanism: "SCRAM-SHA-512", password: "hunter2" },
      ]);
    await assert.rejects(bob.admin().deleteTopic("t"));
  }
  await broker.close();
  assert.doesNotMatch(fs.readFileSync(file, "utf8"), /hunter2|builder|salt/);
  assert.partialDeepStrictEqual(eventsIn(file), [
    {
      event: "change",
      host: "127.0.0.1",
      what: "topic",
      name: "t",
      before: null,
      after: { partitions: 1 },
    },
    {
      principal: "User:naru-superuser",
      name: "TOPIC:t retention.ms",
      before: "1000",
      after: "2000",
    },
    { what: "credential", name: "carol" },
    { event: "login", principal: "User:bob", mechanism: "SCRAM-SHA-256" },
    { event: "refusal", principal: "User:bob", operation: "DELETE", resourceName: "t" },
  ]);
});

test("the audit file records offset resets, member removals and aborted transactions", async () => {
  const file = newFile();
  const acls = [{ user: "bob", allow: ["READ"], group: "g" }] as const;
  await withSecureBroker(
    { acls, config: { "naru.audit.file": file } },
    async ({ admin, openSession }) => {
      const where = { topic: "secret", partition: 0 };
      const reset = (offset: number): Promise<void> =>
        admin.alterConsumerGroupOffsets("g", [{ ...where, offset }]);
      for (const offset of [5, 5, 2]) await reset(offset);
      await (
        await openSession("bob")
      ).send("JoinGroup", {
        groupId: "g",
        memberId: "",
        groupInstanceId: "one",
        sessionTimeoutMs: 300_000,
        rebalanceTimeoutMs: 300_000,
        protocolType: "own",
        protocols: [{ name: "own", metadata: new Uint8Array(0) }],
      });
      await assert.rejects(reset(9));
      await admin.removeMembersFromConsumerGroup("g", { groupInstanceIds: ["one"] });
      await admin.deleteConsumerGroupOffsets("g", [where]);
      await admin.abortTransaction({
        ...where,
        producerId: 7,
        producerEpoch: 0,
        coordinatorEpoch: 0,
      });
    },
  );
  assert.deepEqual(
    eventsIn(file)
      .filter(({ event, what }) => event === "change" && what !== "topic")
      .map((change) => [change["what"], change["before"], change["after"]]),
    [
      ["offsets", { "secret-0": null }, { "secret-0": 5 }],
      ["offsets", { "secret-0": 5 }, { "secret-0": 2 }],
      ["member", "one", null],
      ["offsets", { "secret-0": 2 }, { "secret-0": null }],
      ["transaction", "open", "aborted"],
    ],
  );
});

test("a broker audits forwarded requests, with their results and changes", async () => {
  const file = newFile();
  {
    await using cluster = await startCluster({
      brokers: 1,
      time: "virtual",
      security: {},
      config: { "naru.audit.file": file },
    });
    await cluster.run(async () => {
      await using kafka = new Kafka({
        ...cluster.clientOptions(),
        runtime: cluster.runtime("shop"),
      });
      await kafka
        .admin()
        .incrementalAlterConfigs([{ type: "broker", name: "", set: { "own.secret": "hunter2" } }]);
    });
  }
  assert.partialDeepStrictEqual(eventsIn(file), [
    {
      event: "forwarded",
      principal: "User:naru-superuser",
      results: { responses: [{ errorCode: 0 }] },
      changes: [{ name: "BROKER: own.secret", before: null, after: "[hidden]" }],
    },
  ]);
});
