import assert from "node:assert/strict";
import { test } from "node:test";
import { Writer } from "@naru/protocol";
import { encodeConsumerProtocolSubscription } from "@naru/protocol/messages/consumer-protocol-subscription";
import type { ClassicMember } from "./classic-member.ts";
import { subscribedTopicsOf } from "./subscribed-topics.ts";

/** Creates a member whose subscription declares version `named` but is encoded as `form`. */
function member(topics: readonly string[], versions: { named: number; form: number }) {
  const writer = new Writer();
  writer.int16(versions.named);
  encodeConsumerProtocolSubscription(writer, { topics }, versions.form);
  return { protocols: [{ name: "range", metadata: writer.toBytes() }] } as unknown as ClassicMember;
}

test("subscribed topics are parsed regardless of the declared subscription version", () => {
  const members = [
    member(["orders"], { named: 0, form: 0 }),
    // @platformatic/kafka up to 2.11 declares version 1 but omits that version's fields.
    member(["payments"], { named: 1, form: 0 }),
    member(["refunds"], { named: 3, form: 3 }),
    member(["invoices"], { named: 9, form: 3 }),
  ];
  const topics = subscribedTopicsOf(members, "range");
  assert.deepEqual([...(topics ?? [])], ["orders", "payments", "refunds", "invoices"]);
});

test("subscribed topics are unknown if a member's subscription cannot be parsed", () => {
  const silent = { protocols: [{ name: "range", metadata: new Uint8Array(1) }] };
  const members = [member(["orders"], { named: 0, form: 0 }), silent as unknown as ClassicMember];
  assert.equal(subscribedTopicsOf(members, "range"), undefined);
});
