// Runs `naru demo --exit` beside a server on the port in the first argument, with settings that
// name that server and a data directory. Pauses the demo repeatedly, as a busy machine would.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { createServer } from "node:net";
import { setTimeout } from "node:timers/promises";

let connectionCount = 0;
const server = createServer((socket) => {
  connectionCount += 1;
  socket.destroy();
});
await once(server.listen(Number(process.argv[2]), "127.0.0.1").unref(), "listening");
const address = `127.0.0.1:${server.address().port}`;

fs.writeFileSync("client.properties", `bootstrap.servers=${address}\n`);
const files = fs.readdirSync(".");
const env = {
  ...process.env,
  NARU_COMMAND_CONFIG: "client.properties",
  KAFKA_ADVERTISED_LISTENERS: `PLAINTEXT://${address}`,
  KAFKA_LOG_DIRS: "data",
};

const demo = spawn("node_modules/.bin/naru", ["demo", "--exit"], { env, stdio: "inherit" });
while (demo.kill("SIGSTOP")) {
  await setTimeout(400);
  demo.kill("SIGCONT");
  await setTimeout(1_000);
}

assert.equal(demo.exitCode, 0);
assert.equal(connectionCount, 0);
assert.deepEqual(fs.readdirSync("."), files);
