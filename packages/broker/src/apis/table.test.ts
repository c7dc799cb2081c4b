import assert from "node:assert/strict";
import { test } from "node:test";

import { apiByKey } from "@naru/protocol";

import { compatibilityPage } from "./compatibility-page.ts";
import type { ApiBroker } from "./api-broker.ts";
import type { FetchSessionCache } from "./fetch-session-cache.ts";
import { apiTable, requestTable } from "./table.ts";

const served = apiTable({} as ApiBroker, {} as FetchSessionCache);

test("every API supports exactly the versions that Apache Kafka advertises", () => {
  for (const api of served) {
    const { name, minVersion, maxStableVersion } = apiByKey(api.key)!;
    assert.deepEqual(
      [api.name, api.minVersion, api.maxVersion],
      [name, minVersion, maxStableVersion],
    );
  }
});

test("each API is in the table once, and found by its key", () => {
  const table = requestTable(served);
  for (const api of served) assert.equal(table.find(api.key), api);
  assert.equal(table.find(9_999), undefined);
  assert.equal(table.find(-1), undefined);
});

test("only Produce advertises a lower minimum version than it supports, for librdkafka", () => {
  const lower = served.filter(({ advertisedMinVersion }) => advertisedMinVersion !== undefined);
  assert.deepEqual(
    lower.map(({ name, advertisedMinVersion }) => [name, advertisedMinVersion]),
    [["Produce", 0]],
  );
});

test("the compatibility page has a row for every API of Kafka's brokers", () => {
  const page = compatibilityPage();
  assert.match(page, /\| 3 \| Metadata \| 0-13 \| 0-13 \| {2}\|/);
  assert.match(page, /\| 88 \| StreamsGroupHeartbeat \| 0 \| no \|/);
  assert.doesNotMatch(page, /BrokerHeartbeat/);
});
