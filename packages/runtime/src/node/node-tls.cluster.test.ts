import assert from "node:assert/strict";
import { once } from "node:events";
import * as fs from "node:fs";
import * as net from "node:net";
import * as path from "node:path";
import { after, describe, test } from "node:test";
import * as tls from "node:tls";

import type { NetworkError } from "../network.ts";
import type { TlsOptions } from "../tls-options.ts";
import { NodeNetwork } from "./node-network.ts";
import { NodeTlsServer } from "./node-tls-server.ts";

// The private key and certificate for localhost.
const pem = fs.readFileSync(path.join(import.meta.dirname, "testdata/localhost.pem"));
const network = new NodeNetwork({ receiveBy: "onread" });
const servers: net.Server[] = [];

after(() => {
  for (const server of servers) server.close();
});

async function portOf(server: net.Server): Promise<number> {
  servers.push(server.listen(0, "localhost"));
  await once(server, "listening");
  const address = server.address();
  return typeof address === "object" && address !== null ? address.port : 0;
}

function echo(socket: net.Socket): void {
  socket.on("error", () => {}).pipe(socket);
}

/** Sends `text` and returns the echo. Rejects if the connection closes first. */
async function talk(port: number, options: TlsOptions, text = "x", host = "localhost") {
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  let received = "";
  const connection = await network.connect(
    { host, port, timeoutMs: 5_000, tls: options },
    {
      receiveInto: () => undefined,
      received: (bytes) => {
        received += Buffer.from(bytes).toString();
        if (received.length === text.length) resolve(received);
      },
      drained() {},
      closed: (error: NetworkError | undefined) => reject(error ?? new Error("ended")),
    },
  );
  connection.write([Buffer.from(text)]);
  try {
    return await promise;
  } finally {
    connection.destroy();
  }
}

describe("a TLS connection", () => {
  test("transfers bytes in both directions if the server's CA is trusted", async () => {
    const port = await portOf(tls.createServer({ key: pem, cert: pem }, echo));
    const text = "0123456789".repeat(30_000);
    assert.equal(await talk(port, { ca: pem }, text), text);
  });

  test("sends the server name (SNI)", async () => {
    const names: unknown[] = [];
    const server = tls.createServer({ key: pem, cert: pem }, (socket) => {
      names.push(socket.servername);
      echo(socket);
    });
    await talk(await portOf(server), { ca: pem });
    assert.deepEqual(names, ["localhost"]);
  });

  test("fails with code TLS and the reason for a bad certificate, an unreadable key or a plaintext port", async () => {
    const port = await portOf(tls.createServer({ key: pem, cert: pem }, echo));
    const refused = (message: RegExp): object => ({ code: "TLS", message });
    await assert.rejects(talk(port, {}), refused(/signed by an untrusted certificate authority/));
    const other = { ca: pem, servername: "broker.example" };
    await assert.rejects(talk(port, other), refused(/broker\.example.*localhost/));
    await assert.rejects(
      talk(port, { ca: pem, key: "none", cert: pem }),
      refused(/cannot be read, expected PEM/),
    );
    const plain = await portOf(net.createServer((socket) => socket.end("HTTP/1.1 400")));
    await assert.rejects(talk(plain, {}), refused(/there is no TLS on that port/));
  });

  test("can skip host name verification or certificate verification", async () => {
    const port = await portOf(tls.createServer({ key: pem, cert: pem }, echo));
    const servername = "broker.example";
    assert.equal(await talk(port, { ca: pem, servername, checksServerName: false }), "x");
    assert.equal(await talk(port, { rejectUnauthorized: false }), "x");
  });

  test("presents a client certificate on request, and reports a missing one", async () => {
    const options = { key: pem, cert: pem, ca: pem, requestCert: true, rejectUnauthorized: true };
    const port = await portOf(tls.createServer(options, echo).on("tlsClientError", () => {}));
    assert.equal(await talk(port, { ca: pem, key: pem, cert: pem }), "x");
    await assert.rejects(talk(port, { ca: pem }), {
      code: "TLS",
      message: /requires a trusted client certificate/,
    });
  });
});

test("a server fails at startup if the runtime lacks a private method that it needs", () => {
  const text = pem.toString();
  const create = (clientAuth: "none" | "required") => () =>
    new NodeTlsServer({ cert: text, key: text, ca: text, clientAuth });
  const probe = new tls.TLSSocket(undefined as never);
  const handlePrototype = Object.getPrototypeOf(Reflect.get(probe, "_handle"));
  probe.destroy();
  for (const [owner, name, clientAuth] of [
    [tls.TLSSocket.prototype, "_releaseControl", "none"],
    [handlePrototype, "verifyError", "required"],
  ] as const) {
    const descriptor = Object.getOwnPropertyDescriptor(owner, name)!;
    Reflect.deleteProperty(owner, name);
    try {
      assert.throws(create(clientAuth), { message: new RegExp(`TLS sockets have no ${name}`) });
    } finally {
      Object.defineProperty(owner, name, descriptor);
    }
    assert.doesNotThrow(create(clientAuth));
  }
});

test("on Deno, a server rejects client authentication instead of accepting any certificate", (t) => {
  const text = pem.toString();
  const create = (clientAuth: "none" | "requested" | "required") => () =>
    new NodeTlsServer({ cert: text, key: text, ca: text, clientAuth });
  process.versions["deno"] = "2.9.10";
  t.after(() => delete process.versions["deno"]);

  assert.doesNotThrow(create("none"));
  for (const clientAuth of ["requested", "required"] as const)
    assert.throws(create(clientAuth), { message: /^Deno 2.9.10 cannot verify client certif/ });
});
