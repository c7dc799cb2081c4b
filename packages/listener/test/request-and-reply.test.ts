import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, type Kafka } from "@naru/client";
import { clusterBehind } from "@naru/client/parts";
import { KafkaListeners, KafkaTemplate, type Handler, type Listener, Reject } from "@naru/listener";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { incompressibleBytes } from "@naru/harness/simulation/arbitrary-failures";
import {
  withSimulatedBroker,
  BROKER,
  clientOn,
  startBrokerOn,
} from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";

/** Starts a replying listener on topic "t". */
async function startResponder(kafka: Kafka, handler: Handler): Promise<Listener> {
  const listeners = new KafkaListeners(kafka);
  const listener = listeners.listen("t", { groupId: "g", reply: true }, handler);
  await listeners.start();
  return listener;
}

test("a request resolves to the handler's result, as a string or deserialized by a serde", () =>
  withSimulatedBroker(3, async (_sim, kafka) => {
    const replies: Record<string, unknown> = { text: "a", data: { total: 12 }, nothing: undefined };
    await startResponder(kafka, async (message) => replies[message]);
    const template = new KafkaTemplate(kafka);
    const serde = serdes.json<{ total: number }>();
    assert.equal(await template.sendAndReceive("t", "k", "text"), "a");
    assert.equal(await template.sendAndReceive("t", "k", "data"), '{"total":12}');
    assert.deepEqual(await template.sendAndReceive("t", "k", "data", { serde }), { total: 12 });
    assert.equal(await template.sendAndReceive("t", "k", "nothing"), "");
    assert.equal(await template.sendAndReceive("t", "k", "nothing", { serde }), null);
    await kafka.close();
  }));

test("concurrent requests from two processes each receive their own reply", slow, () =>
  withSimulatedBroker(4, async (sim, kafka) => {
    await startResponder(kafka, async (message) => `${message} answered`);
    const send = async (name: string): Promise<void> => {
      const template = new KafkaTemplate(clientOn(sim.node(name)));
      const texts = Array.from({ length: 500 }, (_, index) => `${name} ${index}`);
      const replies = await Promise.all(
        texts.map((text) => template.sendAndReceive("t", text, text)),
      );
      assert.deepEqual(
        replies,
        texts.map((text) => `${text} answered`),
      );
    };
    await Promise.all([send("one"), send("two")]);
  }),
);

class RpcException extends Error {}

test("the caller gets the message of only a Reject or an RpcException, and the request is not retried", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    const seen: string[] = [];
    const listener = await startResponder(kafka, async (message) => {
      seen.push(message);
      if (message === "map") return new Map();
      if (message === "rpc") throw new (class extends RpcException {})("no such item");
      if (message === "returned") return new Reject("closed today");
      throw new Reject("only 3 are left");
    });
    const failed: string[] = [];
    listener.on("failed", ({ error }) => failed.push(error.name));
    const request = (message: string) =>
      new KafkaTemplate(kafka).sendAndReceive("t", null, message);

    await assert.rejects(request("order"), { name: "Reject", message: "only 3 are left" });
    await assert.rejects(request("returned"), { name: "Reject", message: "closed today" });
    await assert.rejects(request("rpc"), { message: "no such item" });
    await assert.rejects(request("map"), { name: "Error", message: /^the request failed in/ });
    assert.deepEqual(seen, ["order", "returned", "rpc", "map"]);
    assert.equal(failed.length, 4);
  }));

test("a request times out, and a late reply is ignored", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const template = new KafkaTemplate(kafka);
    const beganMs = sim.clock.monotonicMs();
    await assert.rejects(template.sendAndReceive("t", null, "nobody listens"), {
      name: "TimeoutError",
      message: "topic t: no reply within 5000 ms: the request was sent, but nothing replied.",
    });
    assert.equal(sim.clock.monotonicMs() - beganMs, 5_000);
    await startResponder(kafka, async (message) => {
      if (message === "slow") await sim.clock.after(300);
      return message;
    });
    const late = template.sendAndReceive("t", null, "slow", { timeoutMs: 200 });
    await assert.rejects(late, { code: "TIMED_OUT" });
    assert.equal(await template.sendAndReceive("t", null, "next"), "next");
  }));

test("the first reply wins, and duplicates and unrelated records are ignored", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    const template = new KafkaTemplate(kafka);
    await startResponder(kafka, async (message, { headers }) => {
      await template.send("t.reply", "replies to nothing");
      await template.send({ topic: "t.reply", value: `${message}, early`, headers });
      return message;
    });
    assert.equal(await template.sendAndReceive("t", null, "one"), "one, early");
    assert.equal(await template.sendAndReceive("t", null, "two"), "two, early");
  }));

test("a request rejects when its signal aborts or the client closes", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const template = new KafkaTemplate(kafka);
    const patience = new AbortController();
    const { signal } = patience;
    const pending = template.sendAndReceive("t", null, "a", { signal, timeoutMs: 60_000 });
    const waiting = template.sendAndReceive("t", null, "b", { timeoutMs: 60_000 });
    await sim.clock.after(1_000);
    patience.abort(new Error("the user has left"));
    await assert.rejects(pending, { message: "the user has left" });
    await assert.rejects(template.sendAndReceive("t", null, "c", { signal }), /the user has left/);
    const beganMs = sim.clock.monotonicMs();
    await Promise.all([kafka.close(), assert.rejects(waiting, { code: "CLOSED" })]);
    assert.ok(sim.clock.monotonicMs() - beganMs < 1_000);
    await assert.rejects(template.sendAndReceive("t", null, "d"), { code: "CLOSED" });
  }));

test("another listener replies when the first one crashes", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const dying = sim.node("dying");
    const consumer = { sessionTimeoutMs: 6_000, heartbeatIntervalMs: 1_000 };
    const options = { groupId: "g", reply: true, consumer };
    const listen = async (on: Kafka, handler: Handler): Promise<void> => {
      const listeners = new KafkaListeners(on);
      listeners.listen("t", options, handler);
      await listeners.start();
    };
    await listen(clientOn(dying), () => {
      dying.crash();
      return new Promise(() => {});
    });
    const template = new KafkaTemplate(kafka);
    const reply = template.sendAndReceive("t", null, "a", { timeoutMs: 60_000 });
    await listen(kafka, async (message) => `${message} by another`);
    assert.equal(await reply, "a by another");
  }));

test("replies are received from partitions added to the reply topic", slow, () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await startResponder(kafka, async (message) => message);
    const template = new KafkaTemplate(kafka);
    await template.sendAndReceive("t", "k", "first");
    await kafka.admin().createPartitions([{ name: "t.reply", totalCount: 20 }]);
    // Clients discover new partitions when they refresh their metadata, after five minutes.
    await sim.clock.after(600_000);
    const keys = Array.from({ length: 50 }, (_, index) => String(index));
    const replies = await Promise.all(keys.map((key) => template.sendAndReceive("t", key, key)));
    assert.deepEqual(replies, keys);
  }),
);

test("failing to create the reply topic gives an error that names the fix", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const run = async (): Promise<void> => {
    const config = { "default.replication.factor": 3, "auto.create.topics.enable": false };
    await startBrokerOn(sim.node(BROKER), config);
    const template = new KafkaTemplate(clientOn(sim.node("client")));
    await assert.rejects(template.sendAndReceive("t", null, "a"), {
      code: "INVALID_REPLICATION_FACTOR",
      message:
        /^reply topic t\.reply does not exist and could not be created\. .*replyTopic option/,
    });
  };
  await sim.run(run());
});

test("lossyJson applies to every send of a template, and to the replies of a listener", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    const received: string[] = [];
    const handler: Handler = (message) => {
      received.push(message);
      return { reply: NaN };
    };
    const listeners = new KafkaListeners(kafka);
    const options = { groupId: "g", lossyJson: true };
    assert.throws(() => listeners.listen("t", options, handler), /lossyJson requires reply/);
    listeners.listen("t", { ...options, reply: true }, handler);
    await listeners.start();

    await assert.rejects(new KafkaTemplate(kafka).send("t", { a: NaN }), /lossyJson: true/);
    const template = new KafkaTemplate(kafka, { defaultTopic: "t", lossyJson: true });
    await template.send({ topic: "t", value: { b: NaN } });
    await template.sendDefault({ c: NaN });
    assert.equal(await template.sendAndReceive("t", "k", { d: NaN }), '{"reply":null}');
    assert.deepEqual(received, ['{"b":null}', '{"c":null}', '{"d":null}']);
    await kafka.close();
  }));

test("a request that cannot be sent rejects with the producer's error", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    await kafka.admin().createTopic({ name: "small", configs: { "max.message.bytes": "100" } });
    const request = new KafkaTemplate(kafka).sendAndReceive("small", null, "a");
    await assert.rejects(request, { code: "MESSAGE_TOO_LARGE" });
  }));

test("an error is replied without the request's key if the key makes the reply too large", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    await kafka.admin().createTopic({ name: "t.reply", configs: { "max.message.bytes": "2000" } });
    await startResponder(kafka, () => Promise.reject(new Reject("out of stock")));
    const key = incompressibleBytes(3_000).toString("base64");
    await assert.rejects(new KafkaTemplate(kafka).sendAndReceive("t", key, "a"), /out of stock/);
  }));

test("at most ten reply topics are consumed while idle, and an evicted one is reopened", slow, () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await startResponder(kafka, (message) => message);
    const requester = clientOn(sim.node("requester"));
    const template = new KafkaTemplate(requester);
    const request = (index: number) =>
      template.sendAndReceive("t", null, `${index}`, { replyTopic: `replies-${index}` });
    const clientCount = () => clusterBehind(requester).clients.size;

    for (let index = 0; index < 10; index += 1) await request(index);
    const countAtLimit = clientCount();
    assert.deepEqual([await request(10), await request(0)], ["10", "0"]);
    await sim.clock.after(1_000);
    assert.equal(clientCount(), countAtLimit);
  }),
);
