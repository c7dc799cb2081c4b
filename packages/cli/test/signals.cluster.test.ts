// Goal: the first signal ends a command that waits for a broker. Method: the CLI runs in a child
// process, against a server that accepts connections and never responds.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { after, test } from "node:test";
import { spawnCli } from "@naru/harness/cli-process";
import { killAllProcesses } from "@naru/harness/processes";

after(killAllProcesses);

for (const line of ["group list", "topic delete orders", "kafka-topics --list"]) {
  test(`the first SIGINT ends '${line}'`, async () => {
    await using server = createServer((socket) => socket.on("error", () => {}).resume());
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { port } = server.address() as AddressInfo;

    const child = spawnCli([...line.split(" "), "--bootstrap-server", `127.0.0.1:${port}`], {});
    await once(server, "connection");
    child.signal("SIGINT");

    assert.equal((await child.exited).code, 130);
  });
}
