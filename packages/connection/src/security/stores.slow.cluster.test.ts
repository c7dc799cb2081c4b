// Goal: Naru reads the same keys and trusts the same certificates as Java.
// Method: stores made by the JDK's keytool, compared with the certificates that keytool lists.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { createPrivateKey, X509Certificate } from "node:crypto";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { after, before, describe, test } from "node:test";
import type { TlsOptions } from "@naru/runtime";
import * as fc from "fast-check";
import { securityOptions } from "./security-options.ts";
import { withCurrentStores } from "./store-reload.ts";

const PASSWORD = "store-secret";
const KEY_PASSWORD = "key-secret";
const directory = fs.mkdtempSync(`${tmpdir()}/naru-stores-`);
after(() => fs.rmSync(directory, { recursive: true }));

const fileOf = (name: string): Buffer => fs.readFileSync(`${directory}/${name}`);

function keytool(store: string, argLine: string): string {
  const type = store.endsWith(".jks") ? "JKS" : "PKCS12";
  const line = `${argLine} -keystore ${store} -storetype ${type} -storepass ${PASSWORD} -noprompt`;
  const options = { cwd: directory, encoding: "utf8", stdio: "pipe" } as const;
  return execFileSync("keytool", ["-J-XX:TieredStopAtLevel=1", ...line.split(" ")], options);
}

function subjectsIn(pem: TlsOptions["ca"]): string[] {
  const blocks = String(pem).match(/-----BEGIN CERTIFICATE[^]+?END CERTIFICATE-----/g) ?? [];
  return blocks.map((block) => new X509Certificate(block).subject);
}

function read(options: Parameters<typeof securityOptions>[0], readFile = fileOf): TlsOptions {
  return securityOptions({ securityProtocol: "SSL", ...options }, readFile).tls!;
}

const keyStore = {
  sslKeystoreLocation: "keys.jks",
  sslKeystorePassword: PASSWORD,
  sslKeyPassword: KEY_PASSWORD,
};

function trusted(sslTruststoreLocation: string, sslTruststorePassword?: string): string[] {
  const password = sslTruststorePassword === undefined ? {} : { sslTruststorePassword };
  return subjectsIn(read({ sslTruststoreLocation, ...password }).ca).sort();
}

describe(
  "stores created by keytool",
  { skip: spawnSync("keytool", ["-help"]).status !== 0 && "keytool is not installed" },
  () => {
    before(() => {
      const generate = "-genkeypair -keyalg EC";
      keytool("keys.jks", `${generate} -alias ca -dname CN=ca -ext bc:c -keypass ${PASSWORD}`);
      keytool("keys.jks", "-exportcert -alias ca -file ca.crt");
      keytool(
        "keys.jks",
        `${generate} -alias leaf -dname CN=leaf -signer ca -keypass ${KEY_PASSWORD}`,
      );
      keytool("keys.jks", "-delete -alias ca");
      for (const store of ["trust.jks", "trust.p12"]) keytool(store, "-importcert -file ca.crt");
      const source = `-srckeystore keys.jks -srcstorepass ${PASSWORD} -srckeypass ${KEY_PASSWORD}`;
      keytool("keys.p12", `-importkeystore ${source} -srcalias leaf -destkeypass ${PASSWORD}`);
    });

    test("a JKS key store yields the key and its chain, and no trusted certificate", () => {
      const { key, cert, ca } = read(keyStore);
      assert.deepEqual([subjectsIn(cert), ca], [["CN=leaf", "CN=ca"], undefined]);
      assert.ok(new X509Certificate(String(cert)).checkPrivateKey(createPrivateKey(String(key))));
    });

    test("keys of other algorithms are decrypted with the store password if no key password is set", () => {
      for (const algorithm of ["RSASSA-PSS", "Ed25519"]) {
        const store = `${algorithm}.jks`;
        keytool(store, `-genkeypair -keyalg ${algorithm} -dname CN=a -keypass ${PASSWORD}`);
        const { key, cert } = read({ sslKeystoreLocation: store, sslKeystorePassword: PASSWORD });
        assert.ok(new X509Certificate(String(cert)).checkPrivateKey(createPrivateKey(String(key))));
      }
    });

    test("a trust store yields its certificates, and JKS needs no password", () => {
      assert.deepEqual(trusted("trust.p12", PASSWORD), ["CN=ca"]);
      assert.deepEqual(trusted("trust.jks", PASSWORD), ["CN=ca"]);
      assert.deepEqual(trusted("trust.jks"), ["CN=ca"]);
    });

    test("the issuers of a key in a trust store are not trusted", () => {
      for (const store of ["keys.jks", "keys.p12"])
        assert.deepEqual(trusted(store, PASSWORD), ["CN=leaf"]);
    });

    test("a JKS or PKCS#12 store replaces the other format once it is complete", () => {
      for (const formats of [
        ["jks", "p12"],
        ["p12", "jks"],
      ]) {
        let format = formats[0]!;
        let end: number | undefined;
        const readFile = (name: string) => fileOf(`${name}.${format}`).subarray(0, end);
        const options = {
          ...keyStore,
          sslKeystoreLocation: "keys",
          sslTruststoreLocation: "trust",
          sslTruststorePassword: PASSWORD,
        };
        const tls = read(options, readFile);

        format = formats[1]!;
        for (end of [0, 1, 300, -1]) assert.equal(withCurrentStores(tls), tls);

        end = undefined;
        const [actual, expected] = [withCurrentStores(tls), read(options, readFile)];
        assert.notEqual(actual.ca, tls.ca);
        for (const name of ["ca", "cert", "key", "pfx"] as const)
          assert.deepEqual(actual[name], expected[name]);
      }
    });

    test("an error names the wrong or missing password", () => {
      for (const store of ["trust.jks", "trust.p12"])
        assert.throws(
          () => trusted(store, "wrong"),
          /store password is wrong.*truststore\.password/,
        );
      assert.throws(() => trusted("trust.p12"), /ssl\.truststore\.password/);
      assert.throws(
        () => read({ ...keyStore, sslKeystorePassword: "x" }),
        /store password is wrong/,
      );
      assert.throws(() => read({ ...keyStore, sslKeyPassword: "x" }), /key password is wrong/);
      assert.throws(
        () => read({ ...keyStore, sslKeystoreLocation: "trust.jks" }),
        /no private key/,
      );
    });

    test("an empty trust store does not fall back to the default CAs", () => {
      fs.copyFileSync(`${directory}/trust.jks`, `${directory}/empty.jks`);
      keytool("empty.jks", "-delete -alias mykey");
      assert.throws(() => trusted("empty.jks", PASSWORD), /no trusted certificate/);
    });

    test("a corrupted or truncated JKS store is always rejected as a configuration error", async () => {
      const original = fileOf("keys.jks");
      const position = fc.integer({ min: 2, max: original.length - 1 });
      const change = fc.tuple(position, fc.integer({ min: 1, max: 255 }), fc.boolean());
      const property = fc.property(change, ([at, mask, isCut]) => {
        const bytes = Buffer.from(original.subarray(0, isCut ? at : undefined));
        if (!isCut) bytes[at]! ^= mask;
        assert.throws(() => read(keyStore, () => bytes), { code: "INVALID_CONFIG" });
        // Without a store password the digest is not checked, so the parser sees the corruption.
        const { sslKeystorePassword: _, ...unchecked } = keyStore;
        try {
          assert.equal(String(read(unchecked, () => bytes).key), String(read(keyStore).key));
        } catch (error) {
          assert.equal((error as { code?: string }).code, "INVALID_CONFIG");
        }
      });
      await fc.assert(property, { seed: 1, numRuns: 1000 });
    });
  },
);
