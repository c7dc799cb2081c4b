import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { naruCommand, repository, startNaru } from "@naru/harness/brokers/naru";
import { hasCommand, output } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { selectedParts, type Benchmark } from "../benchmark.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import { features, type Feature, type Program } from "../load/features/features.ts";
import { orderOf, PARTITION_COUNT, SINK, sizes, type Size } from "../load/features/orders.ts";
import { CONTROL } from "../measure/report.ts";
import { formatNumber, Spreads } from "../measure/spread.ts";
import { interleave } from "../table/table-config.ts";

const LIMIT_MS = 180_000;
const PEER = "peer";
const CONTESTANTS = ["naru", CONTROL, PEER];
const THREAD_MODULES = [
  "../load/features/empty-handler.ts",
  "../../../packages/listener/src/workers/call-handler.job.ts",
].map((file) => ({ moduleUrl: import.meta.resolve(file) }));

const featureNames = Object.keys(features) as (keyof typeof features)[];
const sizeNames = Object.keys(sizes) as Size[];

/** The broker with its records, and the directory with the same records as files. */
interface Testbed {
  readonly kafka: Kafka;
  readonly bootstrap: string;
  readonly directory: string;
  readonly program: string;
}

/** Measures the CPU time of single features through the interfaces that users call. */
export const featuresBenchmark: Benchmark = {
  name: "features",
  about: "CPU time of typed listeners, NestJS, worker threads and CLI commands, beside their peers",
  parts: [...featureNames, ...sizeNames],
  async run(report, { rounds, only }) {
    const settings = {
      "naru.acks.all.flush": "page-cache",
      "group.initial.rebalance.delay.ms": "0",
    };
    await using broker = await startNaru({ settings });
    const { bootstrap } = broker;
    await using kafka = new Kafka({ bootstrapServers: bootstrap });
    await output(process.execPath, [path.join(repository, "tools/bundle.mjs")]);
    const program = await bundleProgram("features", THREAD_MODULES);
    const testbed = { kafka, bootstrap, program, directory: newDirectory("features") };

    const hasKcat = await hasCommand("kcat");
    if (!hasKcat) report.warn("kcat is not installed, so the commands are skipped.");
    const selected = selectedParts(featureNames, only)
      .map((name): Feature => features[name])
      .filter(({ peer }) => hasKcat || "job" in peer);

    const rows = [
      ["CPU µs per record", "Records", "Naru", CONTROL, "Peer", "Ratio", "The peer is"],
    ];
    for (const size of selectedParts(sizeNames, only)) {
      await writeRecords(testbed, size);
      for (const feature of selected) {
        const spreads = new Spreads();
        for (const name of interleave(CONTESTANTS, rounds))
          spreads.of(name).add(
            await measure(testbed, name === PEER ? feature.peer : feature.naru, {
              ...feature,
              size,
            }),
          );

        const { label } = sizes[size];
        for (const name of CONTESTANTS)
          report.record(`${feature.title}, ${label}`, name, spreads.of(name));
        const ratio = formatNumber(spreads.of("naru").median / spreads.of(PEER).median);
        const cells = CONTESTANTS.map((name) => spreads.of(name).toString());
        report.line(`${feature.title}, ${label}: ${ratio}`);
        rows.push([feature.title, label, ...cells, ratio, feature.peerTitle]);
      }
    }
    report.table(rows);
  },
};

async function writeRecords({ kafka, directory }: Testbed, size: Size): Promise<void> {
  const records = Array.from({ length: sizes[size].count }, (_, id) => {
    const order = orderOf(id, size);
    return { key: order.customer, value: JSON.stringify(order) };
  });
  await kafka.admin().createTopic({ name: size, numPartitions: PARTITION_COUNT });
  await using producer = kafka.producer();
  await producer.sendAll(records.values().map((record) => ({ topic: size, ...record })));

  const write = (extension: string, lineOf: (record: (typeof records)[0]) => string): void =>
    fs.writeFileSync(path.join(directory, size + extension), `${records.map(lineOf).join("\n")}\n`);
  write(".txt", ({ key, value }) => `${key}|${value}`);
  write(".ndjson", (record) => JSON.stringify(record));
}

/** Returns the CPU microseconds per record. Those of a command include its startup. */
async function measure(
  testbed: Testbed,
  program: Program,
  { size, countMax = Infinity }: { readonly size: Size; readonly countMax?: number },
): Promise<number> {
  const { kafka, bootstrap, directory } = testbed;
  await using _outputs = await createOutputs(kafka, size);
  const count = Math.min(sizes[size].count, countMax);

  if ("job" in program) {
    const args = [testbed.program, program.job, bootstrap, size, String(count)];
    return Number(await output(process.execPath, args, { limitMs: LIMIT_MS }));
  }

  // The last line of `times` has the user and system time of the shell's children.
  const script = `set -eo pipefail; (${program.command}) | wc -c; times`;
  const env = { NARU: naruCommand, BROKER: bootstrap, SIZE: size };
  const text = await output("bash", ["-c", script], { cwd: directory, env, limitMs: LIMIT_MS });
  const times = text
    .trimEnd()
    .split("\n")
    .at(-1)!
    .matchAll(/(\d+)m([\d.]+)s/g);
  return (
    (1e6 *
      times.reduce(
        (sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds),
        0,
      )) /
    count
  );
}

/** Creates the topics that a run writes to. Disposal also deletes the progress of a redrive. */
async function createOutputs(kafka: Kafka, size: Size): Promise<AsyncDisposable> {
  const admin = kafka.admin();
  const names = [SINK, `${SINK}.reply`];
  await admin.createTopics(names.map((name) => ({ name, numPartitions: PARTITION_COUNT })));

  return {
    async [Symbol.asyncDispose]() {
      await admin.deleteTopics(names);
      const groups = (await admin.listGroups()).map(({ groupId }) => groupId);
      if (groups.includes(`${size}.redrive`)) await admin.deleteConsumerGroups([`${size}.redrive`]);
    },
  };
}
