import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf } from "@naru/protocol";
import {
  decodeListOffsetsRequest,
  encodeListOffsetsResponse,
} from "@naru/protocol/messages/list-offsets";
import { script, ScriptedCluster } from "../../scripted-broker.fixture.ts";
import { Admin } from "../admin.ts";

test("one call can list both the earliest and the latest offset of a partition", async () => {
  const cluster = await ScriptedCluster.start();
  cluster.topics.set("t", { leaders: [1, 1] });
  cluster.on(
    apis.ListOffsets,
    script(decodeListOffsetsRequest, encodeListOffsetsResponse, ({ topics }) => ({
      topics: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, timestamp }) => {
          const same = partitions.filter((each) => each.partitionIndex === partitionIndex);
          const errorCode = codeOf(same.length > 1 ? "INVALID_REQUEST" : "NONE");
          const offset = partitionIndex * 100 + (timestamp === -1 ? 9 : 3);
          return { partitionIndex, errorCode, offset, timestamp: -1, leaderEpoch: 0 };
        }),
      })),
    })),
  );
  const queries = [0, 1].flatMap((partition) =>
    (["earliest", "latest"] as const).map((spec) => ({ topic: "t", partition, spec })),
  );
  const listed = await cluster.run(new Admin(cluster.client()).listOffsets(queries));
  assert.deepEqual(
    listed.map(({ partition, offset }) => [partition, offset]),
    [
      [0, 3],
      [0, 9],
      [1, 103],
      [1, 109],
    ],
  );
});
