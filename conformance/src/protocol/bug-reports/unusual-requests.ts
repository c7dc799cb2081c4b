import assert from "node:assert/strict";
import { Reader, Writer } from "@naru/protocol";
import { groupCalls } from "@naru/harness/wire/group-calls";
import { errorName } from "@naru/harness/wire/topic";
import { commit, committedOffset, joinRequest } from "./group-steps.ts";
import type { Reproduction } from "./reproduction.ts";
import { newPartition } from "./topic-steps.ts";

/** Bug reports about requests that are valid but that few clients send. */
export const unusualRequestReproductions: readonly Reproduction[] = [
  {
    behaviour: "a group with an empty id commits, fetches and is described",
    report: "apache/kafka#4851",
    async run({ connection }) {
      const at = await newPartition(connection, "nameless-group");
      await commit(connection, "", { ...at, offset: 5 });
      assert.equal(await committedOffset(connection, "", at), 5);
      const { groups } = await connection.response(groupCalls.describeClassic, 5, { groups: [""] });
      assert.deepEqual([errorName(groups[0]!.errorCode), groups[0]!.groupState], ["NONE", "Empty"]);
    },
  },
  {
    behaviour: "a client whose id is null joins a group and is described with an empty one",
    report: "apache/kafka#11385",
    async run({ connection }) {
      const [groupId, version] = ["nameless-client", 3];
      await committedOffset(connection, groupId, await newPartition(connection, groupId));
      const writer = new Writer();
      const frame = writer.beginFrame();
      const [correlationId, clientId] = [0, null];
      writer.int16(groupCalls.join.api.key);
      writer.int16(version);
      writer.int32(correlationId);
      writer.nullableString(clientId, false);
      groupCalls.join.encode(writer, joinRequest({ groupId }), version);
      writer.endFrame(frame);
      connection.send(writer.toBytes());
      const reader = new Reader((await connection.frame()) ?? assert.fail("no response"));
      reader.int32("correlationId");
      const { errorCode, memberId } = groupCalls.join.decode(reader, version);
      assert.equal(errorName(errorCode), "NONE");
      assert.match(memberId, /^-/);
      const request = { groups: [groupId] };
      const { groups } = await connection.response(groupCalls.describeClassic, 5, request);
      assert.equal(groups[0]!.members[0]!.clientId, "");
    },
  },
];
