import assert from "node:assert/strict";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { test } from "node:test";
import type { Broker } from "@naru/broker";
import { nodeRuntime } from "@naru/runtime/node";
import type { Services } from "../services.ts";
import type { StartOptions } from "../start/start-options.ts";
import { SecureStart } from "./secure-start.ts";

const services = { runtime: nodeRuntime(), commandName: "naru" } as Services;

for (const [situation, hasData, createsAdmin, expected] of [
  ["another node of a new cluster created admin first", false, false, /admin is a superuser/],
  ["existing data had no users", true, true, /admin is a superuser/],
  ["existing data had users", true, false, /admin was not created/],
] as const) {
  test(`the banner of a first secure start is accurate when ${situation}`, async (t) => {
    const root = fs.mkdtempSync(path.join(os.tmpdir(), "naru-secure-"));
    t.after(() => fs.rmSync(root, { recursive: true }));
    const [dataDir, secureDir] = [path.join(root, "data"), path.join(root, "secure")];
    fs.mkdirSync(dataDir);
    if (hasData) fs.writeFileSync(path.join(dataDir, "meta.properties"), "");

    const options = { dataDir, secureDir, host: [], set: [] } as unknown as StartOptions;
    const start = await SecureStart.prepare(options, services);
    if (createsAdmin) start.firstUser!.password();

    const lines: string[] = [];
    const broker = { advertisedListeners: [{ name: start.listeners.clients, port: 9092 }] };
    start.printBanner(broker as unknown as Broker, services, { out: (line) => lines.push(line) });
    assert.match(lines.join("\n"), expected);
  });
}
