import assert from "node:assert/strict";
import * as fs from "node:fs";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { startSchemaRegistry } from "@naru/schema-registry";
import { naruCommand } from "@naru/harness/brokers/naru";
import { launchChromium } from "@naru/harness/console/chromium";
import { ConsoleClient } from "@naru/harness/console/console-client";
import { serve, type HttpProcess } from "@naru/harness/http-process";
import { command } from "@naru/harness/prerequisites";
import { RunningProcess } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { Visitor } from "./console-browser.ts";
import { searchOfflinePartition } from "./console-offline.ts";
import { createUnhealthyGroups, scanOverview } from "./console-overview.ts";
import { repairScenarios } from "./console-repairs.ts";
import {
  emptyTopicAndDeleteGroup,
  findTopicAmongMany,
  resetShareGroup,
  consoleScenarios,
} from "./console-scenarios.ts";
import { compareSchemas, produceWithSchema } from "./console-schemas.ts";
import { logOutDuringSearch, searchScenarios } from "./console-searches.ts";
import { WAIT_MS } from "./metrics-backends.ts";
import { bothTargets, type Suite } from "../../runner/suite.ts";

const TOKEN = "a-token-of-some-length";
const settings = { "group.initial.rebalance.delay.ms": "0", "offsets.topic.num.partitions": "3" };

export const consoleSuite: Suite = {
  name: "console",
  about:
    "the web console in Chromium, checked by axe-core; with --all, 10,000 topics and a million records",
  targets: bothTargets,
  needs: [command("chromium")],
  limitMs: 1_200_000,
  checkLimitMs: 600_000,
  async run({ target, check, directory, isLong }) {
    await using broker = await target.start({ settings });
    const connection = { bootstrapServers: broker.bootstrap, logger: silentLogger };
    await using kafka = new Kafka(connection);
    await using registry = await startSchemaRegistry(connection);
    const { bootstrap } = broker;
    await using served = await serveConsole({
      bootstrap,
      registryUrl: registry.url,
      directory,
      isLong,
    });
    await using browser = await launchChromium();
    const visitor = await Visitor.create(browser, served.url);
    await check("a user logs in with the token", () => logInWithToken(visitor));
    for (const [name, visit] of Object.entries(consoleScenarios))
      await check(name, () => visit(visitor, kafka, { isLong }));
    // The harness formats Apache Kafka's storage with share groups disabled.
    if (target.name === "naru")
      await check("a share group is shown and reset", () => resetShareGroup(visitor, kafka));
    await check("two versions of a schema are compared", () =>
      compareSchemas(visitor, kafka, registry.url),
    );
    await check("a record is produced with the topic's schema", () => produceWithSchema(visitor));
    await check("a topic is emptied and a group is deleted, each after a confirmation", () =>
      emptyTopicAndDeleteGroup(visitor, kafka),
    );
    await registry.close();
    await check("twelve groups that need attention fit on one screen", () =>
      readOverview(visitor, kafka),
    );
    await check("a Korean browser gets Korean text, including the lag reason", async () =>
      readKorean(await Visitor.create(browser, served.url, "ko-KR")),
    );
    for (const [name, visit] of Object.entries({ ...repairScenarios, ...searchScenarios }))
      await check(name, () => visit(visitor, kafka, bootstrap));
    await check("a live search ends with its session", () =>
      logOutDuringSearch(visitor, kafka, TOKEN),
    );
    await check("without its broker the console shows the last data with its age", async () => {
      await visitor.open("");
      await broker.stop();
      for (const text of [/This data is .* old/, "billing"]) await visitor.waitForText(text);
      await visitor.audit("outage");
    });
    const restart = { settings, directory: broker.directory, port: broker.port };
    await using restarted = await target.start(restart);
    await check("the console reconnects to its broker", () => visitor.waitForText(/^Connected/));
    await check("the search finds one topic among many", () =>
      findTopicAmongMany(visitor, kafka, isLong ? 10_000 : 120),
    );
    await restarted.kill();
    await check("there are no axe-core findings, script errors or external requests", () =>
      assert.deepEqual(visitor.problems, []),
    );
    await check("a search of a topic with an offline partition is marked as incomplete", () =>
      searchOfflinePartition(browser, target.name),
    );
    if (target.name === "naru")
      await check(
        "naru start --console serves the page, and keeps running if the port is in use",
        startsWithConsole,
      );
  },
};

function serveConsole(options: {
  bootstrap: string;
  registryUrl: string;
  directory: string;
  isLong: boolean;
}): Promise<HttpProcess> {
  const { bootstrap, registryUrl, directory, isLong } = options;
  fs.writeFileSync(`${directory}/token`, TOKEN);
  const flags = [
    `--bootstrap-server=${bootstrap}`,
    `--interval=${isLong ? 5 : 1}s`,
    `--schema-registry=${registryUrl}`,
    "--late-after=1s",
    `--history=${directory}/history`,
    `--token-file=${directory}/token`,
  ];
  return serve(naruCommand, ["console", ...flags, "--listen"], "/burrow/admin/ready");
}

async function logInWithToken(visitor: Visitor): Promise<void> {
  await visitor.open("");
  await visitor.logIn("wrong");
  await visitor.waitForText("Invalid credentials.");
  await visitor.audit("login");
  await visitor.logIn(TOKEN);
  await visitor.waitForText("Connected");
}

async function readOverview(visitor: Visitor, kafka: Kafka): Promise<void> {
  await createUnhealthyGroups(kafka);
  await scanOverview(visitor, /retention will start deleting/);
}

async function readKorean(korean: Visitor): Promise<void> {
  await korean.open("");
  await korean.logIn(TOKEN);
  await korean.waitForText("확인이 필요합니다");
  await scanOverview(korean, /커밋됩니다|대기 중입니다|멈춰 있습니다/);
  await korean.page.close();
}

async function startsWithConsole(): Promise<void> {
  const start = (port: string): RunningProcess =>
    new RunningProcess(naruCommand, [
      "start",
      "--memory",
      "--port=0",
      "--console",
      `--console-port=${port}`,
    ]);
  const first = start("0");
  const url = await until(
    "the console's address",
    WAIT_MS,
    () => /console is at (\S+)\./.exec(first.stdout)?.[1],
  );
  const page = new ConsoleClient(url);
  assert.match(await (await page.get("/")).text(), /<title>Naru/);
  for (const change of ["createTopic", "produce"])
    await page.post(change, { topic: "t", value: "hello" });
  assert.deepEqual((await page.search({ topic: "t" })).values, ["hello"]);
  const second = start(new URL(url).port);
  await until(
    "the refusal",
    WAIT_MS,
    () => /the broker is still running: .* in use/.exec(second.stderr)?.[0],
  );
  for (const each of [first, second]) {
    assert.ok(each.isRunning);
    each.signal("SIGTERM");
    assert.equal((await each.exited).code, 0, each.output);
  }
}
