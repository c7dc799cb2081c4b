import assert from "node:assert/strict";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { naruCommand } from "@naru/harness/brokers/naru";
import { freePort } from "@naru/harness/ports";
import { output, run, RunningProcess } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";
import { SkipError, type Suite } from "../runner/suite.ts";
import {
  kafkaJsClient,
  migrationClients,
  naruClients,
  rangeClients,
  type Client,
} from "./members/clients.ts";

/** Shorter than every session timeout. */
const WAIT_MS = 30_000;
const SESSION_MS = 45_000;
const FREE_PORTS = ["--port=0", "--console-port=0", "--schema-registry-port=0"];

const clients = [
  kafkaJsClient,
  rangeClients.confluent,
  migrationClients.confluent,
  naruClients.range,
  naruClients.consumer,
];

/** Runs `naru dev` with third-party clients. */
export const dev: Suite = {
  name: "dev",
  about: "naru dev: restarts, and a client in another network namespace",
  targets: ["naru"],
  needs: [],
  limitMs: 600_000,
  checkLimitMs: 120_000,
  async run({ check, note }) {
    await using stack = new AsyncDisposableStack();
    const broker = await startDev(stack, [naruCommand, "dev", ...FREE_PORTS, "--topic=orders:3"]);
    const bootstrap = /listens on (\S+)\./.exec(broker.stdout)![1]!;
    const kafka = stack.use(new Kafka({ bootstrapServers: bootstrap }));

    await check("it creates its topics, and prints how it differs from production", async () => {
      assert.equal((await kafka.admin().describeTopic("orders")).partitions.length, 3);
      assert.match(
        broker.stdout,
        /in memory.*registry is at.*console is at.*rebalance.delay.ms=0/s,
      );
    });

    for (const [index, client] of clients.entries()) {
      await check(`${client.name} resumes after kill -9`, async () => {
        const missing = await client.need.missing();
        if (missing !== undefined) throw new SkipError(missing);

        const options = { kafka, bootstrap, topic: `topic-${index}` };
        const firstMs = await consumeAndKill(client, options);
        const restartMs = await consumeAndKill(client, options);
        note(
          `from process start to a record: ${firstMs} ms at first, ${restartMs} ms after the kill`,
        );
      });
    }

    await check("a producer and a librdkafka consumer outlive a restart", checkBrokerRestart);

    await check(
      "a client in another network namespace works beside one on the host",
      checkContainerAccess,
    );
  },
};

function spawn(stack: AsyncDisposableStack, [command, ...args]: readonly string[]): RunningProcess {
  return stack.adopt(new RunningProcess(command!, args), async (child) => {
    child.signal("SIGKILL");
    await child.exited;
  });
}

async function startDev(
  stack: AsyncDisposableStack,
  args: readonly string[],
): Promise<RunningProcess> {
  const child = spawn(stack, args);
  for (let index = 0; !(await child.line(index)).includes("Try in another"); index += 1);
  return child;
}

/** Sends a record, and returns the time that a new process takes to receive one. */
async function consumeAndKill(
  client: Client,
  { kafka, bootstrap, topic }: { kafka: Kafka; bootstrap: string; topic: string },
): Promise<number> {
  await using stack = new AsyncDisposableStack();
  await stack.use(kafka.producer()).send({ topic, value: "book" });

  const { protocol, assignor } = client;
  const member = { bootstrap, topic, protocol, assignor, group: topic, name: "app", members: 1 };
  const startMs = performance.now();
  const child = spawn(
    stack,
    client.program({ ...member, sessionMs: SESSION_MS, heartbeatMs: 3_000 }),
  );

  await until("a record", WAIT_MS, () => child.stdout.includes('"records"') || undefined);
  return Math.round(performance.now() - startMs);
}

async function checkBrokerRestart(): Promise<void> {
  const { need, program, protocol, assignor } = rangeClients.confluent;
  const missing = await need.missing();
  if (missing !== undefined) throw new SkipError(missing);

  await using stack = new AsyncDisposableStack();
  const port = await freePort();
  const [bootstrap, topic] = [`127.0.0.1:${port}`, "orders"];
  const args = [naruCommand, "dev", ...FREE_PORTS.with(0, `--port=${port}`), `--topic=${topic}`];
  const first = await startDev(stack, args);

  const member = { bootstrap, topic, protocol, assignor, group: topic, name: "app", members: 1 };
  const consumer = spawn(stack, program({ ...member, sessionMs: SESSION_MS, heartbeatMs: 500 }));
  const untilCommitted = (offset: number): Promise<true> =>
    until(
      `offset ${offset}`,
      WAIT_MS,
      () => consumer.stdout.includes(`"offset": ${offset}}`) || undefined,
    );

  await using kafka = new Kafka({ bootstrapServers: bootstrap });
  const oldProducer = kafka.producer();
  await oldProducer.send({ topic, value: "before" });
  await untilCommitted(1);

  first.signal("SIGINT");
  await first.exited;
  await startDev(stack, args);

  await using restarted = new Kafka({ bootstrapServers: bootstrap });
  const newProducer = restarted.producer();
  for (const [offset, producer] of [newProducer, newProducer, oldProducer, newProducer].entries()) {
    assert.equal((await producer.send({ topic, value: "after" })).offset, offset);
  }
  await untilCommitted(4);
}

/** The host and the container each get a network namespace, and a link named like Docker's. */
async function checkContainerAccess(): Promise<void> {
  const createLink = "ip link add name docker0 type veth peer name eth0";
  const probe = await run("unshare", ["--net", "--mount", "sh", "-c", createLink]);
  if (probe.code !== 0) throw new SkipError(`cannot set up a network namespace: ${probe.stderr}`);

  await using stack = new AsyncDisposableStack();
  const setup =
    `${createLink}; ip link set lo up; ip address add 172.17.0.1/16 dev docker0; ` +
    `ip link set docker0 up; exec "$0" dev --containers`;
  const host = await startDev(stack, ["unshare", "--net", "sh", "-ec", setup, naruCommand]);
  assert.match(host.stdout, /listens on 127.0.0.1:9092, 172.17.0.1:29092\./);

  const container = spawn(stack, ["unshare", "--net", "--mount", "sh", "-c", "echo; exec cat"]);
  await container.line(0);
  const shell = ({ pid }: RunningProcess, ...lines: string[]): Promise<string> =>
    output("nsenter", [
      `--target=${pid}`,
      "--net",
      "--mount",
      "sh",
      "-ec",
      lines.join("\n"),
      naruCommand,
    ]);

  await shell(host, `ip link set eth0 netns ${container.pid}`, 'echo host | "$0" produce t');
  const hosts = path.join(newDirectory("dev"), "hosts");
  await shell(
    container,
    "ip link set lo up; ip address add 172.17.0.2/16 dev eth0; ip link set eth0 up",
    `echo 172.17.0.1 host.docker.internal > "${hosts}"; mount --bind "${hosts}" /etc/hosts`,
    'echo container | "$0" produce t --bootstrap-server host.docker.internal:29092',
  );
  assert.equal(
    await shell(host, '"$0" consume t --from-beginning --exit-at-end'),
    "host\ncontainer\n",
  );

  const bound = (await shell(host, "ss -Hltn")).match(/\S+:\d+/g)!;
  assert.deepEqual(
    bound.filter((address) => !/^(127\.0\.0\.1|\[::1\]):/.test(address)),
    ["172.17.0.1:29092"],
  );
}
