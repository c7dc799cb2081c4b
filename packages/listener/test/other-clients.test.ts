// Goal: a listener isolates keys only while its group consists of listeners.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { AclBinding, Consumer, ConsumerOptions } from "@naru/client";
import { KafkaListeners, type Listener } from "@naru/listener";
import { diagnosticsChannel } from "@naru/runtime/node";
import { HotPartition } from "./hot-keys.fixture.ts";

const ACLS = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "allow.everyone.if.no.acl.found": true,
};

/** Returns a function that counts the requests that have described a group. */
function countDescribes(context: TestContext): () => number {
  let count = 0;
  const onRequest = ({ api }: { api: string }): void => {
    if (api === "DescribeGroups" || api === "ConsumerGroupDescribe") count += 1;
  };
  const requests = diagnosticsChannel<{ api: string }>("naru:connection:request");
  requests.subscribe(onRequest);
  context.after(() => requests.unsubscribe(onRequest));
  return () => count;
}

/** Adds a plain consumer of another topic to the group. */
async function joinConsumer(partition: HotPartition, options: ConsumerOptions): Promise<Consumer> {
  await partition.cluster.createTopic("idle");
  const consumer = partition.kafka.consumer({ groupId: "g", topics: ["idle"], ...options });
  void consumer.forEach(() => {});
  await partition.sleep(10_000);
  return consumer;
}

/** Stalls the partition with one key, which fails if it is "hot". Counts the isolated keys. */
async function stall(partition: HotPartition, listener: Listener, key = "hot"): Promise<unknown> {
  partition.fails = (entry) => entry.key === "hot";
  await partition.send(600, () => key);
  await partition.sleep(2_000);
  return listener.state().isolatedKeys;
}

test("the stall warning names another client that prevents isolation", () =>
  HotPartition.run(async (partition) => {
    partition.handlerMs = 500;
    await joinConsumer(partition, {});
    await partition.join();
    await partition.send(600, () => "hot");
    await partition.sleep(80_000);

    assert.match(partition.warnings.join(), /Another client in the group prevents isolation/);
  }));

for (const groupProtocol of ["classic", "consumer"] as const) {
  const consumer = { groupProtocol };

  test(`${groupProtocol}: keys are isolated once the other client has left`, () =>
    HotPartition.run(async (partition) => {
      const listener = await partition.join({ consumer });
      const other = await joinConsumer(partition, consumer);
      assert.equal(await stall(partition, listener), 0);

      await other.close();
      await partition.sleep(10_000);
      assert.equal(listener.state().isolatedKeys, 1);
    }));

  test(`${groupProtocol}: no more keys are isolated after another client has joined`, () =>
    HotPartition.run(async (partition) => {
      const listener = await partition.join({ consumer });
      assert.equal(await stall(partition, listener), 1);

      await joinConsumer(partition, consumer);
      assert.equal(await stall(partition, listener, "hot-2"), 1);
    }));

  test(`${groupProtocol}: keys are isolated once a listener replaces a static consumer`, () =>
    HotPartition.run(async (partition) => {
      const listener = await partition.join({ consumer });
      const replaced = { groupProtocol, groupInstanceId: "pod-1" };
      const other = await joinConsumer(partition, replaced);
      assert.equal(await stall(partition, listener), 0);

      await other.close();
      const options = { groupId: "g", consumer: replaced };
      await new KafkaListeners(partition.kafka).listen("idle", options, () => {}).start();
      await partition.sleep(31_000);
      assert.equal(listener.state().isolatedKeys, 1);
    }));

  test(`${groupProtocol}: only a stall describes the group, and one answer serves two keys`, (context) =>
    HotPartition.run(async (partition) => {
      const listener = await partition.join({ consumer });
      // A join with the consumer protocol describes the group, to check an ACL.
      await partition.sleep(100);
      const describeCount = countDescribes(context);
      await partition.send(200, (index) => `key-${index}`);
      await partition.sleep(5_000);
      assert.equal(describeCount(), 0);

      await stall(partition, listener);
      assert.equal(await stall(partition, listener, "hot-2"), 2);
      assert.equal(describeCount(), 1);
    }));

  test(`${groupProtocol}: a key is isolated as soon as the group is described`, (context) =>
    HotPartition.run(async (partition) => {
      const listener = await partition.join({ consumer });
      await partition.sleep(100);
      const describeCount = countDescribes(context);
      await partition.send(600, () => "hot");

      while (describeCount() === 0) await partition.sleep(1);
      await partition.sleep(1);
      assert.equal(listener.state().isolatedKeys, 1);
    }));

  test(`${groupProtocol}: a failed description is logged and retried, and READ is enough`, (context) =>
    HotPartition.run(async (partition) => {
      const admin = partition.kafka.admin();
      const read = {
        patternType: "literal",
        principal: "User:*",
        host: "*",
        resourceType: "group",
        resourceName: "g",
        operation: "read",
        permissionType: "allow",
      } as const;
      const denial: AclBinding = { ...read, operation: "describe", permissionType: "deny" };
      await admin.createAcls([read]);
      const listener = await partition.join({ consumer });
      await admin.createAcls([denial]);

      const describeCount = countDescribes(context);
      await stall(partition, listener);
      await partition.sleep(10_000);
      assert.equal(listener.state().isolatedKeys, 0);
      assert.ok(describeCount() <= 24);
      assert.match(partition.warnings.join("\n"), /no key is isolated.*GROUP_AUTHORIZATION_FAILED/);

      await admin.deleteAcls([denial]);
      await partition.sleep(1_000);
      assert.equal(listener.state().isolatedKeys, 1);
    }, ACLS));

  test(`${groupProtocol}: no key is isolated while the group has members of both protocols`, () =>
    HotPartition.run(async (partition) => {
      const listener = await partition.join({ consumer });
      await joinConsumer(partition, {
        groupProtocol: groupProtocol === "classic" ? "consumer" : "classic",
      });

      assert.equal(await stall(partition, listener), 0);
      await partition.sleep(15_000);
      assert.doesNotMatch(partition.warnings.join("\n"), /described/);
    }));
}

test("a classic group is described again when its rebalance has ended", (context) =>
  HotPartition.run(async (partition) => {
    const describeCount = countDescribes(context);
    const slowToRejoin = { heartbeatIntervalMs: 14_000 };
    const listener = await partition.join({ consumer: slowToRejoin });
    await partition.cluster.createTopic("idle");
    const started = new KafkaListeners(partition.kafka)
      .listen("idle", { groupId: "g" }, () => {})
      .start();

    assert.equal(await stall(partition, listener), 0);
    assert.ok(describeCount() > 1);
    await started;
    await partition.sleep(2_000);
    assert.equal(listener.state().isolatedKeys, 1);
  }));

test("with partition order, a listener stops listing completed records once it has passed them", () =>
  HotPartition.run(async (partition) => {
    const keyOrdered = await partition.join();
    await stall(partition, keyOrdered);
    await keyOrdered.stop();
    assert.notEqual((await partition.commit()).metadata, "");

    partition.fails = ({ key }) => key === "locked";
    await partition.send(10, (index) => (index === 0 ? "locked" : `key-${index}`));
    await partition.join({ ordering: "partition", isolateHotKeys: undefined });
    await partition.sleep(60_000);
    assert.deepEqual(await partition.commit(), { offset: 600, metadata: "" });
  }));
