// Goal: only `ca` decides which servers a client trusts, whatever its key store contains.
// Method: certificates and PKCS#12 stores made by openssl, and a TLS server on loopback.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import * as net from "node:net";
import * as os from "node:os";
import * as path from "node:path";
import { after, before, describe, test } from "node:test";
import * as tls from "node:tls";
import * as fc from "fast-check";

import type { TlsOptions } from "../tls-options.ts";
import { Asn1 } from "./asn1.ts";
import { toNetworkError } from "./network-failure.ts";
import { NodeNetwork } from "./node-network.ts";
import { readPkcs12, withPemKeyStore } from "./pkcs12.ts";

const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-tls-trust-"));
after(() => fs.rmSync(directory, { recursive: true }));

const openssl = (argLine: string) =>
  execFileSync("openssl", argLine.split(" "), { cwd: directory, stdio: "pipe" });
const pem = (...files: string[]) =>
  files.map((file) => fs.readFileSync(path.join(directory, file), "utf8")).join("");

function issue(name: string, { by, subject = name }: { by?: string; subject?: string } = {}) {
  const signer = by === undefined ? "" : ` -CA ${by}.crt -CAkey ${by}.key`;
  const use = name.endsWith("ca") ? "TRUE" : "FALSE -addext subjectAltName=IP:127.0.0.1";
  openssl(
    `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${subject}${signer} ` +
      `-keyout ${name}.key -out ${name}.crt -addext basicConstraints=critical,CA:${use}`,
  );
}

function store(passphrase: string, flags = "-iter 10") {
  const files = "-inkey leaf.key -in leaf.crt -certfile chain.crt";
  return {
    pfx: openssl(`pkcs12 -export ${files} -passout pass:${passphrase} ${flags}`),
    passphrase,
  };
}

/** Resolves to "connected", or to the code of the error. */
async function outcome(server: net.Server, options: TlsOptions): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as net.AddressInfo;
  const receiver = { receiveInto: () => undefined, received() {}, drained() {}, closed() {} };
  try {
    const address = { host: "127.0.0.1", port, timeoutMs: 30_000, tls: options };
    (await new NodeNetwork({ receiveBy: "onread" }).connect(address, receiver)).destroy();
    return "connected";
  } catch (error) {
    return (error as { code: string }).code;
  } finally {
    server.close();
  }
}

function connect(options: TlsOptions): Promise<string> {
  const identity = { key: pem("leaf.key"), cert: pem("leaf.crt", "issuing-ca.crt") };
  return outcome(
    tls.createServer(identity, (socket) => socket.on("error", () => {})),
    options,
  );
}

// The LibreSSL of macOS lacks `req -CA`.
const hasOpenSsl = /^OpenSSL [3-9]/.test(String(spawnSync("openssl", ["version"]).stdout));

describe("TLS trust", { skip: !hasOpenSsl && "OpenSSL 3 is not installed" }, () => {
  before(() => {
    issue("root-ca");
    issue("namesake-ca", { subject: "root-ca" });
    issue("issuing-ca", { by: "root-ca" });
    issue("leaf", { by: "issuing-ca" });
    issue("sibling", { by: "issuing-ca" });
    fs.writeFileSync(path.join(directory, "chain.crt"), pem("issuing-ca.crt", "root-ca.crt"));
  });

  test("the server is trusted if ca contains any certificate of its chain, and rejected otherwise", async () => {
    for (const name of ["root-ca", "issuing-ca", "leaf"])
      assert.equal(await connect({ ca: pem(`${name}.crt`) }), "connected", name);
    for (const name of ["namesake-ca", "sibling"])
      assert.equal(await connect({ ca: pem(`${name}.crt`) }), "TLS", name);
  });

  test("a CA is found even if an earlier CA has the same subject", async () => {
    assert.equal(await connect({ ca: pem("namesake-ca.crt", "root-ca.crt") }), "connected");
  });

  test("the CAs in a PKCS#12 key store are not trusted", async () => {
    const { pfx, passphrase } = store("secret");
    const asList = { pfx: [{ buf: pfx, passphrase }] as never };
    for (const keyStore of [{ pfx, passphrase }, asList]) {
      assert.equal(await connect(keyStore), "TLS");
      assert.equal(await connect({ ...keyStore, ca: pem("namesake-ca.crt") }), "TLS");
      assert.equal(await connect({ ...keyStore, ca: pem("root-ca.crt") }), "connected");
    }
  });

  test("a PKCS#12 store yields its key and whole chain, with each cipher and password", () => {
    const expected = { key: pem("leaf.key"), cert: pem("leaf.crt", "chain.crt") };
    for (const cipher of ["AES-256-CBC", "AES-128-CBC", "DES-EDE3-CBC", "PBE-SHA1-3DES", "NONE"]) {
      for (const passphrase of ["secret", "", "gehëim€", "long".repeat(20)]) {
        const options: TlsOptions = store(passphrase, `-certpbe ${cipher} -keypbe ${cipher}`);
        const { key, cert } = withPemKeyStore(options);
        assert.deepEqual({ key, cert }, expected, `${cipher} ${passphrase}`);
      }
    }
  });

  test("a wrong password is rejected, even after the store was opened with the right one", () => {
    const { pfx } = store("secret");
    withPemKeyStore({ pfx, passphrase: "secret" });
    assert.throws(() => withPemKeyStore({ pfx, passphrase: "wrong" }), /mac verify failure/);
  });

  test("a corrupt store is parsed or rejected, without an out-of-bounds error", async () => {
    const { pfx } = store("", "-certpbe NONE -keypbe NONE");
    const damage = fc.array(fc.tuple(fc.nat(pfx.length - 1), fc.nat(255)), { minLength: 1 });
    const property = fc.property(damage, (changes) => {
      const bytes = Buffer.from(pfx);
      for (const [at, byte] of changes) bytes[at] = byte;
      try {
        readPkcs12(bytes, "");
      } catch (error) {
        assert.doesNotMatch(String(error), /^RangeError|Cannot read prop/);
      }
    });
    await fc.assert(property, { numRuns: 300 });
  });
});

test("ASN.1 values may have an indefinite length, and octet strings may be split", () => {
  const value = Asn1.parse(Buffer.from("308024800401610402626300000201050000", "hex"));
  assert.deepEqual([String(value.at(0).octets), value.at(1).integer], ["abc", 5]);
  assert.throws(() => Asn1.parse(Buffer.from("3080".repeat(100), "hex")), /nested too deeply/);
});

test("a handshake that is truncated, or fails with an internal error, is retriable", async () => {
  const INTERNAL_ERROR_ALERT = "15030300020250";
  for (const reply of ["", "16030300", INTERNAL_ERROR_ALERT]) {
    const server = net.createServer((socket) => {
      socket.on("error", () => {}).once("data", () => socket.end(Buffer.from(reply, "hex")));
    });
    assert.match(await outcome(server, {}), /^E/);
  }
});

test("corrupt bytes on an established TLS connection are retriable", () => {
  for (const code of [
    "ERR_SSL_WRONG_VERSION_NUMBER",
    "ERR_SSL_DECRYPTION_FAILED_OR_BAD_RECORD_MAC",
  ]) {
    const cause = Object.assign(new Error("failed"), { code });
    assert.equal(toNetworkError("connection", cause, { isEstablished: true }).code, code);
  }
});
