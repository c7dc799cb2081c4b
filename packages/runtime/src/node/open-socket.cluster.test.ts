import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import * as net from "node:net";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { OnRead } from "./on-read.ts";
import { openSocket } from "./open-socket.ts";

const SOCKET_TABLE = "/proc/net/tcp";
const KEEP_ALIVE_TIMER = 2;

/** Reads Linux's socket table. It shows the keep-alive timer once no data is unacknowledged. */
async function secondsUntilProbe({ localPort, remotePort }: net.Socket, signal: AbortSignal) {
  for (;;) {
    const row = readFileSync(SOCKET_TABLE, "utf8")
      .split("\n")
      .map((line) =>
        line
          .trim()
          .split(/[\s:]+/)
          .map((field) => Number.parseInt(field, 16)),
      )
      .find((fields) => fields[2] === localPort && fields[4] === remotePort);
    if (row?.[8] === KEEP_ALIVE_TIMER) return row[9]! / 100;
    await setTimeout(10, undefined, { signal });
  }
}

for (const [name, security] of Object.entries({ plaintext: {}, TLS: { tls: {} } })) {
  const options = { skip: !existsSync(SOCKET_TABLE) && "no /proc", timeout: 20_000 };
  test(
    `a ${name} socket sends its first keep-alive probe within 60 s`,
    options,
    async (context) => {
      const server = net.createServer((peer) => peer.on("error", () => {}).resume());
      await once(server.listen(0, "127.0.0.1"), "listening");
      const { port } = server.address() as net.AddressInfo;

      const { socket } = openSocket(
        { host: "127.0.0.1", port, timeoutMs: 1, ...security },
        new OnRead(),
      );
      context.after(() => {
        socket.destroy();
        server.close();
      });
      await once(socket, "connect");

      assert.ok((await secondsUntilProbe(socket, context.signal)) <= 60);
    },
  );
}
