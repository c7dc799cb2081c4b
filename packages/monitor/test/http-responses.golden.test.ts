// Goal: the responses of Burrow's API and `/metrics` match testdata/http-responses.txt.
// Method: a small cluster in simulated time. Times and the host are masked. Set UPDATE_GOLDEN=1 to
// rewrite the file.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { test } from "node:test";
import { monitorApp } from "@naru/monitor/server/parts";
import { withSimulatedFixture } from "./simulated-fixture.ts";

const golden = new URL("./testdata/http-responses.txt", import.meta.url);
const below = [
  "",
  "/topic",
  "/topic/orders",
  "/topic/orders/consumers",
  "/consumer",
  "/consumer/orders",
  "/consumer/orders/status",
  "/consumer/orders/lag",
];
const requests = [
  ...[
    "/burrow/admin",
    "/burrow/admin/ready",
    "/v3/kafka",
    "/v3/config/cluster/default",
    "/v3/admin/loglevel",
  ].map((path) => `GET ${path}`),
  ...["default", "other"].flatMap((cluster) =>
    below.map((path) => `GET /v3/kafka/${cluster}${path}`),
  ),
  "GET /v3/kafka/default/topic/none",
  "GET /metrics",
  "DELETE /v3/kafka/default/consumer/none",
  "DELETE /v3/kafka/default/consumer/orders/topic/orders",
  "GET /v3/kafka/default/consumer/orders/status",
];

function masked(text: string): string {
  return text
    .replace(/"(timestamp|observedAt|host)":[^,}]+/g, '"$1":…')
    .replace(/^(\w+_(seconds|ms)\{.*\}) .*$/gm, "$1 …")
    .replace(/^(# HELP|kafka_.*__consumer_offsets).*\n/gm, "")
    .trim();
}

test("each path returns its golden response, and DELETE hides a group until its next commit", () =>
  withSimulatedFixture(async (fixture) => {
    await fixture.create(2);
    await fixture.write(9);
    for (const offset of [2, 4]) await fixture.commit(offset);
    await fixture.watch();
    await fixture.monitor.nextLook();
    let text = "";
    for (const request of requests) {
      const [method = "", path = ""] = request.split(" ");
      const response = await fixture.request(path, method);
      text += `${request}\n${response.status} ${response.headers.get("content-type")}\n${masked(await response.text())}\n\n`;
    }
    if (process.env["UPDATE_GOLDEN"] === "1") fs.writeFileSync(golden, text);
    assert.equal(text, fs.readFileSync(golden, "utf8"));
    await fixture.monitor.nextLook();
    assert.deepEqual(
      [fixture.monitor.groups(), (await fixture.admin.listConsumerGroupOffsets("orders")).length],
      [[], 1],
    );
    await fixture.commit(5);
    await fixture.until(({ lag }) => lag === 4);
  }));

test("a token is required except for health probes, and read-only mode rejects DELETE", () =>
  withSimulatedFixture(async (fixture) => {
    await fixture.create();
    await fixture.commit(0);
    await fixture.watch();
    const app = monitorApp(fixture.monitor, { token: "right", readOnly: true });
    const cases = [
      ["GET", "/metrics", "wrong", 401],
      ["GET", "/v3/kafka", "", 401],
      ["GET", "/v3/kafka", "right", 200],
      ["GET", "/burrow/admin/ready", "", 200],
      ["DELETE", "/v3/kafka/default/consumer/orders", "right", 403],
    ] as const;
    for (const [method, path, token, status] of cases) {
      const response = await app.request(path, {
        method,
        headers: { host: "localhost", authorization: `Bearer ${token}` },
      });
      assert.equal(response.status, status, `${method} ${path} with '${token}'`);
    }
  }));

test("an unknown path returns an HTML page to browsers, and Burrow's JSON error to other clients", () =>
  withSimulatedFixture(async (fixture) => {
    await fixture.create();
    await fixture.commit(0);
    await fixture.watch();
    const app = monitorApp(fixture.monitor, {});
    const typeOf = async (path: string, accept: string): Promise<string> => {
      const response = await app.request(path, { headers: { host: "localhost", accept } });
      assert.equal(response.status, 404);
      return (await response.text()).startsWith("<!doctype html>") ? "page" : "JSON";
    };
    assert.equal(await typeOf("/groups/billing", "text/html,*/*"), "page");
    assert.equal(await typeOf("/v3/nothing", "text/html,*/*"), "JSON");
    assert.equal(await typeOf("/nothing", "*/*"), "JSON");
  }));
