import assert from "node:assert/strict";
import { test } from "node:test";
import { withMaxVersions } from "@naru/harness/simulation/imitated-brokers";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { clusterBehind } from "../kafka.ts";
import { readTopicLimits } from "./topic-limits.ts";

test("limits are read from a broker that cannot report authorized operations", () =>
  withSimulatedBroker(
    1,
    async (_, kafka) => {
      assert.equal((await readTopicLimits(clusterBehind(kafka), "t"))?.batchBytes, 5_000);
    },
    { config: { "message.max.bytes": 5_000 }, imitation: withMaxVersions({ Metadata: 7 }) },
  ));
