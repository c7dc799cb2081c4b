import assert from "node:assert/strict";
import { test } from "node:test";

import { describeClientQuotasCall } from "@naru/protocol/messages/describe-client-quotas";

import { alterClientQuotas } from "../controller/alter-client-quotas.ts";
import { ControllerRig } from "../controller/controller.fixture.ts";
import { call } from "./api.fixture.ts";
import { describeClientQuotasApi } from "./describe-client-quotas.ts";

test("returns entities and their quotas in Apache Kafka's order", async () => {
  const user = { entityType: "user", entityName: "User1" };
  const client = { entityType: "client-id", entityName: "Client1" };
  const ops = ["producer_byte_rate", "consumer_byte_rate", "request_percentage"].map((key) => ({
    key,
    value: 1,
    remove: false,
  }));
  const changes = [[client, user], [user]].map((entity) => ({ entity, ops }));
  const rig = new ControllerRig();
  rig.run((view) => alterClientQuotas(view, { entries: changes, validateOnly: false }));
  const api = describeClientQuotasApi({ image: () => rig.image });
  const request = {
    components: [{ entityType: "user", matchType: 0, match: "User1" }],
    strict: false,
  };
  const { entries } = await call(api, describeClientQuotasCall, { version: 1, request });
  const keys = ["consumer_byte_rate", "request_percentage", "producer_byte_rate"];
  assert.deepEqual(
    entries?.map(({ entity, values }) => [
      entity.map(({ entityName }) => entityName),
      values.map(({ key }) => key),
    ]),
    [
      [["User1"], keys],
      [["Client1", "User1"], keys],
    ],
  );
});
