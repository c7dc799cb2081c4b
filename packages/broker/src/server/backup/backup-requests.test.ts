import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger, type Disk } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { parentOf } from "../../log/file-names.ts";
import type { Logs } from "../logs.ts";
import { BackupRequests } from "./backup-requests.ts";
import { BACKUP_REQUEST, cutPaths, type Cut } from "./cut.ts";

const ID = "a".repeat(32);
const paths = cutPaths("/data", ID);
const segment = (offset: number, suffix: string): string =>
  `orders-0/${String(offset).padStart(20, "0")}${suffix}`;

class Rig {
  readonly sim = simulatedRuntime({ seed: 1 });
  readonly disk: Disk = this.sim.disk;
  readonly warnings: string[] = [];
  readonly requests: BackupRequests;
  spareBytes = 1_000;
  segmentInFlight: { path: string; sizeBytes: number } | undefined;

  constructor() {
    const logs = {
      openLogs: () => [{ log: { layout: { segmentInFlight: this.segmentInFlight } } }],
      reserve: { spareBytes: () => this.spareBytes },
    };
    this.requests = new BackupRequests({
      runtime: this.sim,
      logger: { ...silentLogger, warn: (line) => void this.warnings.push(line) },
      path: "/data",
      logs: logs as unknown as Logs,
      checkIsSingleBroker() {},
    });
    this.disk.makeFolder("/data/__cluster_metadata-0");
    this.write("meta.properties");
  }

  write(name: string, text = "12345"): void {
    this.disk.makeFolder(parentOf(`/data/${name}`));
    const file = this.disk.open(`/data/${name}`, { mode: "any" });
    file.append([Buffer.from(text)]);
    file.close();
  }

  read(path: string): string {
    return Buffer.from(this.disk.readWhole(path, 65_536)).toString();
  }

  async pollAfter(ms: number): Promise<void> {
    await this.sim.clock.advance(ms);
    await this.sim.run(this.requests.poll());
  }

  request(id = ID): Promise<void> {
    this.write(BACKUP_REQUEST, id);
    return this.pollAfter(0);
  }

  /** Returns the size of each file in the response. */
  sizes(): Record<string, number> {
    const { files } = JSON.parse(this.read(paths.response)) as Cut;
    return Object.fromEntries(files.map(({ name, bytes }) => [name, bytes]));
  }

  get hasLink(): boolean {
    return this.disk.stat(`${paths.directory}/0`) !== undefined;
  }
}

test("a cut has the files that recovery needs, and no others", async () => {
  const rig = new Rig();
  const kept = [".log", ".index", ".txnindex", ".log.swap"].map((suffix) => segment(0, suffix));
  kept.push(segment(9, ".log"), segment(9, ".snapshot"), `old-0.${ID}-stray/${"0".repeat(20)}.log`);
  const emptied = [segment(5, ".log.cleaned")];
  const omitted = [".index", ".timeindex", ".txnindex"].map((suffix) => segment(9, suffix));
  omitted.push(segment(3, ".log.deleted"), "naru-journal", ".lock", "checkpoint.tmp");
  omitted.push(`old-0.${ID}-delete/partition.metadata`);
  for (const name of [...kept, ...emptied, ...omitted]) rig.write(name);
  rig.write("orders-0/naru-journal.1.2.3.deleted", "");
  rig.write("orders-0/naru-log-start.4.deleted", "");

  await rig.request();

  assert.deepEqual(rig.sizes(), {
    ...Object.fromEntries(["meta.properties", ...kept].map((name) => [name, 5])),
    [emptied[0]!]: 0,
    "orders-0/naru-log-start.4.deleted": 0,
  });
});

test("a cut excludes the bytes of a write in flight", async () => {
  const rig = new Rig();
  rig.write(segment(0, ".log"));
  rig.segmentInFlight = { path: `/data/${segment(0, ".log")}`, sizeBytes: 2 };

  await rig.request();

  assert.equal(rig.sizes()[segment(0, ".log")], 2);
});

test("a cut is removed a minute after the last renewal of its lease", async () => {
  const rig = new Rig();
  await rig.request();
  await rig.pollAfter(50_000);
  rig.write(paths.lease.slice("/data/".length));
  await rig.pollAfter(1_000);

  await rig.pollAfter(59_000);
  assert.ok(rig.hasLink);
  await rig.pollAfter(1_000);
  assert.equal(rig.disk.stat(paths.directory), undefined);
  assert.match(rig.warnings.join(), /abandoned/);
});

test("a released cut is removed without a warning", async () => {
  const rig = new Rig();
  await rig.request();

  await rig.sim.run(rig.disk.unlink(paths.lease));
  await rig.pollAfter(1_000);

  assert.equal(rig.disk.stat(paths.directory), undefined);
  assert.deepEqual(rig.warnings, []);
});

test("near the reserve, the links are removed and the reason is reported", async () => {
  const rig = new Rig();
  await rig.request();
  assert.ok(rig.hasLink);

  rig.spareBytes = 0;
  await rig.pollAfter(1_000);

  assert.ok(!rig.hasLink);
  assert.match(rig.read(paths.failure), /near the reserve/);
});

test("a volume without hard links fails the backup, with an alternative", async (context) => {
  const rig = new Rig();
  context.mock.method(rig.sim.disk, "link", () => {
    throw new Error("EPERM.");
  });

  await rig.request();

  assert.match(rig.read(paths.failure), /EPERM.*stop the broker for the backup/);
  assert.equal(rig.disk.stat(paths.response), undefined);
});

for (const id of ["", "abc", "../".repeat(10) + "aa", ID + ID]) {
  test(`the invalid request '${id}' is removed`, async () => {
    const rig = new Rig();

    await rig.request(id);

    const names = rig.disk.list("/data").map(({ name }) => name);
    assert.deepEqual(names, ["__cluster_metadata-0", "meta.properties"]);
  });
}

test("a disk error is logged once, and is not thrown", async (context) => {
  const rig = new Rig();
  rig.write(BACKUP_REQUEST, ID);
  context.mock.method(rig.sim.disk, "makeFolder", () => {
    throw new Error("ENOSPC.");
  });

  await rig.pollAfter(1_000);
  await rig.pollAfter(1_000);

  assert.deepEqual(rig.warnings, ["A backup request could not be handled. ENOSPC."]);
});
