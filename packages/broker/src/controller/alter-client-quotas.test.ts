import assert from "node:assert/strict";
import { test } from "node:test";
import { errorByCode } from "@naru/protocol";

import { recordsOf } from "../metadata/image-records.ts";
import { alterClientQuotas } from "./alter-client-quotas.ts";
import { ControllerRig } from "./controller.fixture.ts";

type Parts = Readonly<Record<string, string | null>>;

function alter(
  rig: ControllerRig,
  parts: Parts,
  quotas: Readonly<Record<string, number | null>>,
): string {
  const entity = Object.entries(parts).map(([entityType, entityName]) => ({
    entityType,
    entityName,
  }));
  const ops = Object.entries(quotas).map(([key, value]) => ({
    key,
    value: value ?? 0,
    remove: value === null,
  }));
  const request = { entries: [{ entity, ops }], validateOnly: false };
  const [entry] = rig.run((view) => alterClientQuotas(view, request)).entries;
  return entry!.errorMessage ?? errorByCode(entry!.errorCode);
}

function quotasOf(rig: ControllerRig): unknown[] {
  return rig.image.clientQuotas
    .entities()
    .map(({ entity, values }) => [
      ...entity.map(({ entityName }) => entityName),
      Object.fromEntries(values),
    ]);
}

test("quotas are stored per entity, in any order of user and client-id, and are included in snapshots", () => {
  const rig = new ControllerRig();
  alter(rig, { user: "ann", "client-id": "a" }, { producer_byte_rate: 5 });
  alter(rig, { "client-id": "a", user: "ann" }, { producer_byte_rate: 6, request_percentage: 0.5 });
  alter(rig, { user: null }, { consumer_byte_rate: 7 });
  assert.deepEqual(quotasOf(rig), [
    ["a", "ann", { producer_byte_rate: 6, request_percentage: 0.5 }],
    [null, { consumer_byte_rate: 7 }],
  ]);
  const kept = [...recordsOf(rig.image)].filter(({ type }) => type === "ClientQuotaRecord");
  assert.equal(kept.length, 3);
  alter(rig, { user: null }, { consumer_byte_rate: null });
  assert.equal(quotasOf(rig).length, 1);
});

test("one invalid value leaves the entity unchanged, and unchanged values are not written", () => {
  const rig = new ControllerRig();
  alter(rig, { user: "ann" }, { producer_byte_rate: 5 });
  const before = rig.nextOffset;
  assert.match(alter(rig, { user: "ann" }, { consumer_byte_rate: 1, producer_byte_rate: 0 }), /0/);
  assert.equal(alter(rig, { user: "ann" }, { producer_byte_rate: 5 }), "NONE");
  assert.equal(alter(rig, { user: "bob" }, { producer_byte_rate: null }), "NONE");
  assert.equal(rig.nextOffset, before);
});

test("an ip entity accepts an IP address or a host name", () => {
  const rig = new ControllerRig();
  for (const ip of ["10.0.0.1", "::1", "fe80::1%eth0", "host-7.example.org", null]) {
    assert.equal(alter(rig, { ip }, { connection_creation_rate: 5 }), "NONE", String(ip));
  }
  for (const ip of ["no host", "a/b", "-"]) {
    assert.match(alter(rig, { ip }, { connection_creation_rate: 5 }), /not a valid IP/);
  }
});
