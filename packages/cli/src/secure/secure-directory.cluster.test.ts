import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { after, test } from "node:test";
import { nodeRuntime } from "@naru/runtime/node";
import { listOf, applyListenerFlags, type ListenerFlags } from "./secure-entries.ts";
import { SecureDirectory } from "./secure-directory.ts";

const runtime = nodeRuntime();
const root = fs.mkdtempSync(path.join(os.tmpdir(), "naru-secure-"));
after(() => fs.rmSync(root, { recursive: true }));
const directory = new SecureDirectory(runtime, path.join(root, "a", "naru-secure"));
await directory.prepare({ hosts: [], dataDir: path.join(root, "a", "naru-data") });

const skip = process.platform === "win32" && "Windows has no file modes";

test("the directory is owner-only", { skip }, () => {
  for (const name of [".", ...fs.readdirSync(directory.path)])
    assert.equal(fs.statSync(directory.fileOf(name)).mode & 0o077, 0, name);
});

test("the directory is git-ignored, and its server config contains no password", () => {
  assert.equal(fs.readFileSync(directory.fileOf(".gitignore"), "utf8"), "*\n");
  assert.ok(!JSON.stringify(directory.entries()).includes(directory.adminPassword("")));
});

test("a copy of the secure directory uses its own paths, and gets a host certificate from the same CA", async () => {
  fs.cpSync(path.join(root, "a"), path.join(root, "b"), { recursive: true });
  const copy = new SecureDirectory(runtime, path.join(root, "b", "naru-secure"));
  await copy.prepare({ hosts: ["b.example", "10.0.0.2"] });
  assert.deepEqual(listOf(copy.entries(), "ssl.keystore.location"), [copy.fileOf("server.pem")]);
  assert.deepEqual(listOf(copy.entries(), "log.dirs"), [path.join(root, "b", "naru-data")]);
  const certificate = new X509Certificate(fs.readFileSync(copy.fileOf("server.pem")));
  assert.match(certificate.subjectAltName!, /localhost.*b\.example, IP Address:10\.0\.0\.2/);
  assert.ok(
    certificate.verify(new X509Certificate(fs.readFileSync(directory.fileOf("ca.crt"))).publicKey),
  );
});

test("the directory is not created inside the data directory or in a non-empty directory", async () => {
  await assert.rejects(
    new SecureDirectory(runtime, path.join(root, "c")).prepare({ hosts: [], dataDir: root }),
    /is inside the data directory/,
  );
  await assert.rejects(new SecureDirectory(runtime, root).prepare({ hosts: [] }), /is not empty/);
});

test("--port and --host change listener addresses but not security protocols", () => {
  const moved = (role: ListenerFlags["role"]): string =>
    applyListenerFlags(directory.entries(), { role, port: 7, hosts: ["x", "y"] })
      .map(({ value }) => value)
      .join(" ");
  assert.match(
    moved("both"),
    /^SASL_SSL:\/\/:7,INTERNAL:\/\/:9\d+,CONTROLLER:\/\/:9\d+ SASL_SSL:\/\/x:7,/,
  );
  assert.equal(moved("broker"), "SASL_SSL://:7,INTERNAL://:0 SASL_SSL://x:7,INTERNAL://x:0");
  assert.equal(moved("controller"), "CONTROLLER://:7 CONTROLLER://x:7");
});

test("a combined node takes its controller's port from the voters, and keeps the other ports", () => {
  const local = { id: 1, host: "x", port: 8 };
  const moved = (other: string): string => {
    const voters = { local, others: [{ id: 2, host: other, port: 9 }] };
    return applyListenerFlags(directory.entries(), {
      role: "both",
      port: 7,
      hosts: ["x"],
      voters,
    })[1]!.value;
  };
  assert.match(moved("y"), /^SASL_SSL:\/\/x:7,INTERNAL:\/\/x:9\d+,CONTROLLER:\/\/x:8$/);
  assert.match(moved("x"), /INTERNAL:\/\/x:0,/);
});

test("admin.properties gets all bootstrap servers, but an existing list is not replaced", () => {
  const password = directory.adminPassword("");
  directory.addBootstrapServers(["a:1", "b:1"]);
  directory.addBootstrapServers(["c:1", "d:1"]);
  assert.equal(directory.adminSetting("bootstrap.servers"), "a:1,b:1");
  assert.equal(directory.adminPassword(""), password);
});
