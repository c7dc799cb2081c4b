import assert from "node:assert/strict";
import { test } from "node:test";
import { withMaxVersions } from "@naru/harness/simulation/imitated-brokers";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import type { MetadataRequest } from "@naru/protocol/messages/metadata";
import { clusterBehind } from "../kafka.ts";
import { TopicLimitsReader } from "./topic-limits.ts";

test("limits are read from a broker that cannot report authorized operations", () =>
  withSimulatedBroker(
    1,
    async (_, kafka) => {
      const reader = new TopicLimitsReader(clusterBehind(kafka), "t");
      assert.equal((await reader.read())?.batchBytes, 5_000);
    },
    { config: { "message.max.bytes": 5_000 }, imitation: withMaxVersions({ Metadata: 7 }) },
  ));

test("a broker that cannot report authorized operations denies only one request", () => {
  const older = withMaxVersions({ Metadata: 7 });
  let readCount = 0;

  return withSimulatedBroker(
    1,
    async (_, kafka) => {
      const reader = new TopicLimitsReader(clusterBehind(kafka), "t");
      await reader.read();
      await reader.read();
      assert.equal(readCount, 1);
    },
    {
      imitation: (request) => {
        if (request.api !== "DescribeConfigs") return older(request);

        readCount += 1;
        return request.fail("TOPIC_AUTHORIZATION_FAILED");
      },
    },
  );
});

test("the permission is remembered, and is checked again only after a failed check or a denial", () => {
  const requests: string[] = [];
  let error: "UNKNOWN_SERVER_ERROR" | "TOPIC_AUTHORIZATION_FAILED" | undefined;

  return withSimulatedBroker(
    1,
    async (_, kafka) => {
      const reader = new TopicLimitsReader(clusterBehind(kafka), "later");
      assert.equal(await reader.read(), undefined);

      await kafka.admin().createTopic({ name: "later" });
      error = "UNKNOWN_SERVER_ERROR";
      assert.equal(await reader.read(), undefined);

      error = undefined;
      assert.ok(await reader.read());

      error = "TOPIC_AUTHORIZATION_FAILED";
      assert.equal(await reader.read(), undefined);

      error = undefined;
      assert.ok(await reader.read());
      assert.deepEqual(requests, ["check", "check", "read", "read", "read", "check", "read"]);
    },
    {
      imitation: (request) => {
        if ((request.body as MetadataRequest).includeTopicAuthorizedOperations)
          requests.push("check");
        if (request.api !== "DescribeConfigs") return request.handle();

        requests.push("read");
        return error === undefined ? request.handle() : request.fail(error);
      },
    },
  );
});
