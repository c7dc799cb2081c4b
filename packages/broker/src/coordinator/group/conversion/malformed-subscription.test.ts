import assert from "node:assert/strict";
import { test } from "node:test";
import type { JoinGroupResponseDraft } from "@naru/protocol/messages/join-group";
import { failedJoin } from "../classic/rebalance.ts";
import { ConsumerClient, GROUP } from "../consumer/consumer.fixture.ts";
import { GroupRig, errorOf, untagged } from "../group.fixture.ts";
import { joinGroup } from "../requests/join-group.ts";
import { groupText, subscriptionBytes } from "./conversion.fixture.ts";

type Protocols = Readonly<Record<string, Uint8Array>>;

function join(rig: GroupRig, memberId: string, protocols: Protocols): string {
  let error = "no response";
  const request = {
    groupId: GROUP,
    memberId,
    groupInstanceId: null,
    sessionTimeoutMs: 60_000,
    rebalanceTimeoutMs: 60_000,
    protocolType: "consumer",
    protocols: Object.entries(protocols).map(([name, metadata]) => {
      return { name, metadata, ...untagged };
    }),
    reason: null,
    ...untagged,
  };
  const who = { clientId: memberId, clientHost: "/127.0.0.1" };
  rig.submit<JoinGroupResponseDraft>(
    (context, to) => joinGroup(context, { request, apiVersion: 9, ...who, to }),
    {
      errorResponse: (failure) => failedJoin(memberId, failure),
      done: (response) => {
        error = errorOf({ errorCode: response.errorCode ?? 0 });
      },
    },
  );
  return error;
}

// A join validates only the member's first protocol, but a downgrade may select another one.
test("a downgrade to a classic group succeeds even if a member's subscription is malformed", async () => {
  for (const other of ["", "ff", "ffff", "7fff"]) {
    const rig = new GroupRig();
    rig.topics.create("orders", 2);
    new ConsumerClient(rig, "last", { topics: ["orders"] }).join(() => {});
    const range = subscriptionBytes("orders", "");
    const roundrobin = Buffer.from(other, "hex");
    assert.equal(join(rig, "a", { range, roundrobin }), "NONE");
    assert.equal(join(rig, "b", { roundrobin: range }), "NONE");
    await rig.clock.advance(50_000);
    const state = groupText(rig.state.groups.get(GROUP));
    assert.equal(state, "classic PreparingRebalance, generation 4, [a, b]");
  }
});
