// Goal: a command exits cleanly when its standard output is closed, as by `| head`. Method: run the
// CLI from source in a child process, against a broker in this process.
import assert from "node:assert/strict";
import { spawn, type ChildProcess } from "node:child_process";
import { getEventListeners, once } from "node:events";
import * as path from "node:path";
import { after, test } from "node:test";
import { startBroker, type Broker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { processIo } from "./io.ts";

const main = path.join(import.meta.dirname, "main.ts");
const children: ChildProcess[] = [];
let broker: Broker | undefined;

after(async () => {
  for (const child of children) child.kill("SIGKILL");
  await broker?.close();
  removeAllDirectories();
});

function naru(server: string, line: string): ChildProcess {
  const args = [...line.split(" "), "--bootstrap-server", server];
  const child = spawn(process.execPath, ["--conditions=@naru/source", main, ...args]);
  children.push(child);
  return child;
}

async function output(child: ChildProcess, input = ""): Promise<string> {
  let text = "";
  let errors = "";
  child.stderr?.on("data", (bytes: Buffer) => (errors += bytes.toString()));
  child.stdout?.on("data", (bytes: Buffer) => (text += bytes.toString()));
  child.stdin?.end(input);
  const [code] = await once(child, "close");
  assert.equal(code, 0, errors);
  return text;
}

test(
  "consumers leave their group and exit with code 0 when standard output is closed",
  slow,
  async () => {
    broker = await startBroker();
    const { bootstrapServers } = broker;
    await output(naru(bootstrapServers, "topic create lines"));
    const lines = Array.from({ length: 50_000 }, (_, i) => `line ${i}\n`).join("");
    await output(naru(bootstrapServers, "produce lines"), lines);
    for (const line of [
      "consume lines --group g --from-beginning",
      "kafka-console-consumer --topic lines --group k --from-beginning",
    ]) {
      const child = naru(bootstrapServers, line);
      await once(child.stdout!, "data");
      child.stdout!.destroy();
      const [code] = await once(child, "exit");
      assert.equal(code, 0, line);
    }
    const groups = JSON.parse(await output(naru(bootstrapServers, "group list --json")));
    const states = groups.map(({ name, state }: Record<string, string>) => `${name} ${state}`);
    assert.deepEqual(states.toSorted(), ["g Empty", "k Empty"]);
  },
);

test("a write that waits for drain does not leak an abort listener", async (t) => {
  const io = processIo();
  const { mock } = t.mock.method(process.stdout, "write", () => false);
  const written = io.write(Buffer.from("x"));
  mock.restore();
  process.stdout.emit("drain");
  await written;
  assert.deepEqual(getEventListeners(io.outputEnded, "abort"), []);
});

for (const [name, script, message] of [
  ["a short write", 'ulimit -f 2; "$@" >out; echo "exit $?" >&2', /incomplete. EFBIG.*\nexit 1/],
  ["a closed pipe", '"$@" | true', /^$/],
] as const) {
  test(
    `records lost to ${name} are not committed`,
    { skip: slow.skip || process.platform === "win32" },
    async () => {
      await using own = await startBroker({ config: { "group.initial.rebalance.delay.ms": 0 } });
      await using kafka = new Kafka(own.clientOptions());
      await kafka.producer().send({ topic: "t", value: "x".repeat(10_000) });

      const line = `consume t --group g --from-beginning --exit-at-end --bootstrap-server ${own.bootstrapServers}`;
      const args = [process.execPath, "--conditions=@naru/source", main, ...line.split(" ")];
      const env = { ...process.env, NODE_DISABLE_COMPILE_CACHE: "1" };
      const child = spawn("sh", ["-c", script, "sh", ...args], {
        cwd: newDirectory("output"),
        env,
      });

      assert.match((await child.stderr.toArray()).join(""), message);
      const [committed] = await kafka
        .consumer({ groupId: "g" })
        .committed([{ topic: "t", partition: 0 }]);
      assert.equal(committed?.offset ?? 0, 0);
    },
  );
}
