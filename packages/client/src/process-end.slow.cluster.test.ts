// Goal: a closed client does not keep the process alive or cause a Node warning.
// Method: one child process per client type, with a broker that accepts connections and never
// responds. Any leftover request would keep the process alive for 30 seconds.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer, type AddressInfo, type Server } from "node:net";
import { after, before, test } from "node:test";
import { promisify } from "node:util";
import { sample } from "@naru/harness/test-size";

const run = promisify(execFile);
const works = {
  producer: `kafka.producer().send({ topic: "t", value: "x" }).catch(() => {})`,
  consumer: `kafka.consumer({ topics: ["t"] }).poll().catch(() => {})`,
  "group member": `kafka.consumer({ topics: ["t"], groupId: "g" }).poll().catch(() => {})`,
  admin: `kafka.admin().listTopics().catch(() => {})`,
};

let server: Server;
before(async () => {
  server = createServer((socket) => socket.on("error", () => {})).listen(0, "127.0.0.1");
  await once(server, "listening");
});
after(() => server.close());

for (const [who, work] of sample(Object.entries(works))) {
  test(`the process exits after close() with a pending ${who} call`, async () => {
    const { port } = server.address() as AddressInfo;
    const connected = once(server, "connection");
    const script = `
      import { Kafka } from "@naru/client";
      const kafka = new Kafka({ bootstrapServers: "127.0.0.1:${port}" });
      void ${work};
      process.stdin.once("data", async () => {
        process.stdin.destroy();
        await kafka.close({ timeoutMs: 100 });
        console.log("closed");
      });
    `;
    const args = ["--conditions=@naru/source", "--input-type=module", "--eval", script];
    const ended = run(process.execPath, args, { cwd: import.meta.dirname, timeout: 25_000 });
    await connected;
    ended.child.stdin?.write("close");
    assert.deepEqual(await ended, { stdout: "closed\n", stderr: "" });
  });
}

// With no broker reachable, only timers are pending, and Node would exit if none were referenced.
test("a process that waits for records stays alive while no broker is reachable", async () => {
  const script = `
    import { Kafka } from "@naru/client";
    const kafka = new Kafka({ bootstrapServers: "127.0.0.1:1" });
    setTimeout(() => void kafka.close({ timeoutMs: 100 }), 700).unref();
    for await (const record of kafka.consumer({ topics: ["t"] })) console.log(record);
    console.log("closed");
  `;
  const args = ["--conditions=@naru/source", "--input-type=module", "--eval", script];
  const options = { cwd: import.meta.dirname, timeout: 25_000 };
  const { stdout, stderr } = await run(process.execPath, args, options);
  assert.equal(stdout, "closed\n");
  assert.match(
    stderr,
    /^\S+ WARN metadata: no bootstrap server responded \(127\.0\.0\.1:1\)\. .* Retrying\.\n$/,
  );
});

const calls = {
  send: `kafka.producer().send({ topic: "t", value: "x" })`,
  transaction: `kafka.producer({ transactionalId: "x" }).beginTransaction()`,
  "topic listing": `kafka.admin().listTopics()`,
};

for (const [what, call] of sample(Object.entries(calls))) {
  test(`a process that awaits a ${what} stays alive while no broker is reachable`, async () => {
    const script = `
      import { Kafka } from "@naru/client";
      const kafka = new Kafka({ bootstrapServers: "127.0.0.1:1" });
      let isLate = false;
      setTimeout(() => ((isLate = true), kafka.close({ timeoutMs: 100 })), 700).unref();
      await ${call}.catch(() => {});
      console.log(isLate);
    `;
    const args = ["--conditions=@naru/source", "--input-type=module", "--eval", script];
    const options = { cwd: import.meta.dirname, timeout: 25_000 };
    assert.equal((await run(process.execPath, args, options)).stdout, "true\n");
  });
}
