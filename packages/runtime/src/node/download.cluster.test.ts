import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { test } from "node:test";

for (const scheme of ["http", "https"]) {
  test(`a background download from a hung ${scheme} server lets the process exit`, async () => {
    await using server = createServer((socket) => socket.on("error", () => {}).resume());
    await once(server.listen(0, "127.0.0.1"), "listening");
    const url = `${scheme}://127.0.0.1:${(server.address() as AddressInfo).port}`;
    // The timeout would be an unhandled rejection.
    const program = `import { download } from "${import.meta.resolve("./download.ts")}";
      download("${url}", { maxBytes: 1, timeoutMs: 10_000, isBackground: true });`;

    const child = spawn(process.execPath, ["--input-type=module", "--eval", program]);

    assert.deepEqual(await once(child, "exit"), [0, null]);
  });
}
