import assert from "node:assert/strict";
import { Kafka, serdes } from "@naru/client";
import { KafkaListeners, KafkaTemplate, Reject } from "@naru/listener";
import { startNest } from "./nestjs-request-reply.ts";
import { startSpring } from "./spring-request-reply.ts";
import { bothTargets, type Suite } from "../../runner/suite.ts";
import { springKafka } from "./spring-kafka.ts";

const TOPICS = ["to-naru", "to-naru.reply", "to-nest", "to-spring", "spring-replies"];
/** Includes the JVM's startup time. */
const timeoutMs = 50_000;

/** Tests request-reply in both directions between Naru's listeners and Spring Kafka or NestJS. */
export const requestAndReply: Suite = {
  name: "request-and-reply",
  about: "requests and replies between @naru/listener, Spring Kafka 4.1 and NestJS 12",
  targets: bothTargets,
  needs: [springKafka],
  async run({ target, check }) {
    const settings = { "group.initial.rebalance.delay.ms": "0" };
    await using broker = await target.start({ settings });
    const { bootstrap } = broker;
    await using kafka = new Kafka({ bootstrapServers: bootstrap });
    await kafka.admin().createTopics(TOPICS.map((name) => ({ name, numPartitions: 3 })));
    await using spring = startSpring(bootstrap);
    await using nest = await startNest(bootstrap);
    await using listeners = new KafkaListeners(kafka);
    listeners.listen("to-naru", { groupId: "naru", reply: true }, async (message) => {
      if (message === "fail") throw new Reject("no such question");
      return `${message}, says Naru`;
    });
    await listeners.start();
    const template = new KafkaTemplate(kafka);

    await check("a NestJS client receives the listener's reply or error", async () => {
      assert.equal(await nest.sendRequest("one"), "one, says Naru");
      const replies = await Promise.all(["a", "b", "c"].map((each) => nest.sendRequest(each)));
      assert.deepEqual(replies, ["a, says Naru", "b, says Naru", "c, says Naru"]);
      await assert.rejects(nest.sendRequest("fail"), {
        name: "Reject",
        message: "no such question",
      });
    });
    await check("a NestJS server replies with data or an error", async () => {
      const serde = serdes.json<{ greeting: string }>();
      const reply = await template.sendAndReceive("to-nest", "k", { name: "one" }, { serde });
      assert.deepEqual(reply, { greeting: "one, says NestJS" });
      const rejectedRequest = template.sendAndReceive("to-nest", "k", { anonymous: true });
      await assert.rejects(rejectedRequest, {
        message: "no name",
        cause: { code: 17, message: "no name" },
      });
    });
    await check("Spring replies through @SendTo", async () => {
      const reply = await template.sendAndReceive("to-spring", "k", "one", { timeoutMs });
      assert.equal(reply, "one, says Spring");
    });
    await check("Spring's ReplyingKafkaTemplate receives replies and detects errors", async () => {
      assert.equal(await spring.sendRequest("one"), "one, says Naru");
      const error = '{"name":"Reject","message":"no such question"}';
      assert.equal(await spring.sendRequest("fail"), `error: ${error}`);
    });
  },
};
