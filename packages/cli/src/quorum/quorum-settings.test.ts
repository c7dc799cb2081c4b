import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { replaceFile } from "@naru/broker/tools";
import { Kafka } from "@naru/client";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { QuorumDirectory } from "./quorum-directory.ts";
import {
  checkLastAuthorizer,
  inheritSettings,
  propertiesOf,
  warnOfUnenforcedAcls,
  type SettingsContext,
} from "./quorum-settings.ts";

const security = { acls: [{ user: "reader", allow: ["READ"], topic: "orders" }] } as const;
const config = { "num.partitions": 6, "default.replication.factor": 1 };

/** Runs a node with ACLs, stops it, and prepares its migration. */
async function migrate(
  properties: Record<string, string>,
  { isRecorded = true, allowNoAuthorizer = false } = {},
) {
  const runtime = simulatedRuntime({ seed: 1 });
  const lines: string[] = [];
  return runtime.run(async () => {
    const broker = await startBroker({ runtime, dataDir: "/old", security, config });
    const admin = new Kafka({ ...broker.clientOptions(), runtime }).admin();
    await admin.incrementalAlterConfigs([
      { type: "broker", name: "", set: { "min.insync.replicas": "3" } },
    ]);
    await broker.close();
    if (!isRecorded) await runtime.disk.unlink("/old/naru-controller-settings.json");
    const directory = new QuorumDirectory(runtime.disk, "/quorum");
    const io = { err: (line: string) => void lines.push(line) };
    const context = {
      services: { runtime },
      io,
      directory,
      properties,
    } as unknown as SettingsContext;
    await inheritSettings(context, "/old", { allowNoAuthorizer, host: "a" });
    directory.release();
    const restarted = { ...context, directory: new QuorumDirectory(runtime.disk, "/quorum") };
    await warnOfUnenforcedAcls(restarted, "/old");
    return { settings: propertiesOf(restarted), printed: lines.join("\n") };
  });
}

test("a quorum inherits the old controller's settings, and explicit settings override them", async () => {
  const { settings, printed } = await migrate({ "super.users": "User:ANONYMOUS" });
  assert.deepEqual(settings, {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS",
    "num.partitions": "6",
    "default.replication.factor": "3",
    "min.insync.replicas": "3",
  });
  assert.match(printed, /other machines with: --set authorizer.*super.users=User:ANONYMOUS/);
  assert.doesNotMatch(printed, /Warning/);
});

test("a migration fails if the authorizer would reject the controllers themselves", async () => {
  await assert.rejects(migrate({}), /Add --secure, or add User:ANONYMOUS/);
});

test("a migration that would drop the authorizer requires --allow-no-authorizer, and then warns", async () => {
  await assert.rejects(migrate({}, { isRecorded: false }), /--allow-no-authorizer/);
  await assert.rejects(migrate({ "authorizer.class.name": "" }), /--allow-no-authorizer/);
  const { printed } = await migrate({}, { isRecorded: false, allowNoAuthorizer: true });
  assert.match(printed, /settings of the previous controller are unknown[^]*Warning: .* ACLs/);
});

test("controllers that last ran with an authorizer do not start without one, unless it is set to empty", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const directory = new QuorumDirectory(runtime.disk, "/quorum");
  await runtime.run(directory.save({ controllers: [{ nodeId: 100, port: 9093, state: "voter" }] }));
  const check = (properties = {}) =>
    checkLastAuthorizer({
      services: { runtime },
      directory,
      properties,
    } as unknown as SettingsContext);
  const lastRanWith = (text: string) =>
    runtime.run(replaceFile(runtime.disk, "/quorum/controller-100.properties", Buffer.from(text)));

  check();
  await lastRanWith("authorizer.class.name=a.B\n");
  assert.throws(check, /last used with an authorizer.*--set authorizer.class.name=$/);
  check({ "authorizer.class.name": "a.B" });
  check({ "authorizer.class.name": "" });

  await lastRanWith("authorizer.class.name=\n");
  check();
});
