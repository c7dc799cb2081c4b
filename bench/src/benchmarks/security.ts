import path from "node:path";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { naruCommand } from "@naru/harness/brokers/naru";
import { newDirectory } from "@naru/harness/temp-directories";
import { freePort } from "@naru/harness/ports";
import { until } from "@naru/harness/waiting";
import { grant } from "@naru/harness/security/secured-broker";
import { TestKeys } from "@naru/harness/security/test-keys";
import type { Address } from "@naru/harness/wire/connection";
import { apacheKafka } from "../brokers/apache-kafka.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import { spawnBroker } from "../brokers/spawned-broker.ts";
import { rawLoad, type RawLoadOptions } from "../load/raw/raw-load.ts";
import { produceRequests, type RawRequests } from "../load/raw/raw-requests.ts";
import { untilListening } from "../load/serving.ts";
import { temporaryTopic, withTopic } from "../load/topics.ts";
import { countCpu, memoryOf } from "../measure/process-usage.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";
import { ONE_RECORD } from "../table/loads.ts";
import { interleave } from "../table/setting.ts";

/** Many short trials, because the machine's speed varies within seconds. */
const TRIALS_PER_ROUND = 8;
const SMALL_TRIAL_MS = 100;
const LARGE_TRIAL_MB = 16;
const LARGE_REQUESTS_A_MB = 4;
const LARGE_RECORD = { recordCount: 1, recordBytes: 2 ** 20 / LARGE_REQUESTS_A_MB };
const WARM_ROUNDS = 3;
/** The JVM's JIT compiler needs far more requests than the warm-up rounds send. */
const KAFKA_WARM_MS = 25_000;
const BARE = "bare Node";
const KAFKA = "Apache Kafka";
const columns = ["unbatched requests a CPU-second", "CPU ms a MB", "with TLS", "TLS more"] as const;
const authorizer = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  // Only topics have ACLs, so neither the broker nor CreateAcls needs a super user.
  "allow.everyone.if.no.acl.found": "true",
};

interface Side {
  readonly name: string;
  readonly broker: MeasuredBroker;
  readonly address: Address;
  /** Undefined if the broker runs without an authorizer and TLS. */
  readonly tlsPort: number | undefined;
}

export const securityBenchmark: Benchmark = {
  name: "security",
  about: "Cost of 10,000 ACLs per single-record Produce request, and of TLS per MB received",
  async run(report, { rounds }) {
    const keys = await TestKeys.make(newDirectory("bench-keys"));
    const sides = await startSides(keys);
    report.line(`A round has ${TRIALS_PER_ROUND} turns; the figures are those of all turns.`);
    for (const { name, address } of sides) if (name.startsWith(KAFKA)) await warmUp(address);
    for (let round = 0; round < WARM_ROUNDS; round += 1) await oneRound(sides, keys, new Spreads());
    const spreads = new Spreads();
    for (let round = 0; round < rounds; round += 1) await oneRound(sides, keys, spreads);
    report.table([
      ["", ...columns, "MB at most"],
      ...sides.map(({ name, broker }) => [
        name,
        ...columns.map((column) => spreads.of(name, column).toString()),
        memoryOf(broker.pid).peakMb.toFixed(0),
      ]),
    ]);
    for (const { broker } of sides) await broker.kill();
  },
};

async function startSides(keys: TestKeys): Promise<Side[]> {
  const beside = process.env["NARU_BENCH_BESIDE"];
  const starts = [
    start("Naru", naruCommand),
    start("Naru again", naruCommand),
    start("Naru, ACLs", naruCommand, keys),
    startBare(keys),
  ];
  if (beside !== undefined)
    starts.push(start("the other checkout", path.join(beside, "bin", "naru")));
  else if ((await apacheKafka.missing()) === undefined)
    starts.push(start(KAFKA), start(`${KAFKA}, ACLs`, undefined, keys));
  return Promise.all(starts);
}

async function startBare(keys: TestKeys): Promise<Side> {
  const [port, tlsPort] = [await freePort(), await freePort()];
  const script = path.join(import.meta.dirname, "../brokers/bare-tls-server.mjs");
  const words = [script, String(port), String(tlsPort), keys.fileOf("server.pem")];
  const broker = spawnBroker([process.execPath, ...words], { port, directory: "" });
  await untilListening(broker);
  return { name: BARE, broker, address: broker, tlsPort };
}

/** Starts Naru if `command` is given, else Apache Kafka. `keys` enables ACLs and a TLS listener. */
async function start(name: string, command?: string, keys?: TestKeys): Promise<Side> {
  const [port, controllerPort, tlsPort] = [
    await freePort(),
    await freePort(),
    keys && (await freePort()),
  ];
  const listeners = `PLAINTEXT://127.0.0.1:${port}${keys === undefined ? "" : `,SSL://127.0.0.1:${tlsPort}`}`;
  const directory = newDirectory("bench-security");
  const settings = {
    listeners: `${listeners},CONTROLLER://127.0.0.1:${controllerPort}`,
    "advertised.listeners": listeners,
    "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
    "controller.quorum.bootstrap.servers": `127.0.0.1:${controllerPort}`,
    "log.dirs": directory,
    "log.segment.delete.delay.ms": "0",
    ...(keys && { ...keys.settings, ...authorizer }),
  };
  const words = Object.entries(settings).flatMap((pair) => ["--set", pair.join("=")]);
  const broker =
    command === undefined
      ? await apacheKafka.spawn({ directory, settings })
      : spawnBroker([command, "start", ...words], { port, directory });
  await using kafka = new Kafka({ bootstrapServers: `127.0.0.1:${port}`, logger: silentLogger });
  await until(name, 120_000, () => kafka.admin().describeCluster());
  // A tenth of these ACLs match the measured topic by prefix, but for other users.
  const others = Array.from({ length: 9_999 }, (_, index) =>
    grant(`user${index}`, ["write"], { topic: index % 10 === 0 ? "measured-" : `topic${index}` }),
  );
  if (keys !== undefined)
    await kafka
      .admin()
      .createAcls([...others.flat(), ...grant("ANONYMOUS", ["all"], { topic: "measured-" })]);
  return { name, broker, address: { host: broker.host, port }, tlsPort };
}

async function warmUp(address: Address): Promise<void> {
  const topic = "measured-first";
  const options = { connections: 4, depth: 5, ms: KAFKA_WARM_MS };
  await withTopic(address, { topic, partitions: 1 }, () =>
    rawLoad(address, produceRequests(topic, ONE_RECORD), options),
  );
}

async function oneRound(sides: readonly Side[], keys: TestKeys, spreads: Spreads): Promise<void> {
  const topic = `measured-${Date.now()}`;
  const brokers = sides.filter(({ name }) => name !== BARE);
  await using stack = new AsyncDisposableStack();
  for (const { address } of brokers)
    stack.use(await temporaryTopic(address, { topic, partitions: 1 }));
  const small = produceRequests(topic, ONE_RECORD);
  for (const side of interleave(brokers, TRIALS_PER_ROUND)) {
    const seconds = await secondsEach(side, small, { ms: SMALL_TRIAL_MS });
    spreads.of(side.name, columns[0]).add(1 / seconds);
  }
  const large = produceRequests(topic, LARGE_RECORD);
  const count = LARGE_TRIAL_MB * LARGE_REQUESTS_A_MB;
  const msPerMb = async (side: Side, ca?: string): Promise<number> =>
    1_000 * LARGE_REQUESTS_A_MB * (await secondsEach(side, large, { count, ca }));
  const secured = sides.filter(({ tlsPort }) => tlsPort !== undefined);
  for (const side of interleave(secured, TRIALS_PER_ROUND)) {
    const plain = await msPerMb(side);
    const withTls = await msPerMb(side, keys.authority.certificate);
    for (const [index, ms] of [plain, withTls, withTls - plain].entries())
      spreads.of(side.name, columns[index + 1]!).add(ms);
  }
}

/** Returns the broker's CPU-seconds per request, with five in flight, excluding the handshake. */
async function secondsEach(
  { broker, address, tlsPort }: Side,
  requests: RawRequests,
  options: Pick<RawLoadOptions, "ms" | "count" | "ca">,
): Promise<number> {
  const port = options.ca === undefined ? address.port : tlsPort!;
  let cpuSeconds = countCpu(broker.pid);
  const { count } = await rawLoad({ host: address.host, port }, requests, {
    ...options,
    connections: 1,
    depth: 5,
    onConnected: () => (cpuSeconds = countCpu(broker.pid)),
  });
  return cpuSeconds() / count;
}
