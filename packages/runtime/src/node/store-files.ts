import { createPrivateKey, X509Certificate } from "node:crypto";
import * as fs from "node:fs";
import { resolve } from "node:path";
import type { SecureContextOptions } from "node:tls";

import type { TlsOptions } from "../tls-options.ts";
import { nodeTls } from "./lazy-modules.ts";
import { withPemKeyStore } from "./pkcs12.ts";

const PEM_BLOCK = /-----BEGIN ([A-Z\d ]+)-----[^]*?-----END \1-----/g;
/** A BEGIN line, or the start of one at the end of the text. */
const PEM_BLOCK_START = /-----BEGIN|\n-{1,5}[A-Z]*$/;

/**
 * Returns a function that reads store files repeatedly. A relative path keeps its first meaning
 * if the working directory changes. A pipe is read only once, because a second read could block.
 */
export function storeFileReader(): (path: string) => Uint8Array {
  const absolutePaths = new Map<string, string>();
  return (path) => {
    const known = absolutePaths.get(path);
    if (known === undefined) absolutePaths.set(path, resolve(path));
    else if (!fs.statSync(known).isFile()) throw new Error("it is not a regular file");

    return fs.readFileSync(known ?? path);
  };
}

/** Returns the subject of a key store's certificate, or undefined if none can be read. */
export function keyStoreSubject(store: TlsOptions): string | undefined {
  try {
    const { cert } = withPemKeyStore(store);
    return cert && new X509Certificate(cert).subject.split("\n").toReversed().join(",");
  } catch {
    return undefined;
  }
}

/** Throws if a store is incomplete, cannot be decrypted, or has the key of another certificate. */
export function verifyStores(stores: TlsOptions): void {
  const { ca = [], cert, key, passphrase } = withPemKeyStore(stores);
  for (const pem of [ca, cert ?? []].flat()) {
    // OpenSSL ignores a truncated CA.
    const text = Buffer.from(pem).toString();
    if (PEM_BLOCK_START.test(text.replaceAll(PEM_BLOCK, "")))
      throw new Error("a PEM block is incomplete");
    if (!text.includes("CERTIFICATE-----")) throw new Error("the store has no certificate");
  }
  if (cert === undefined || key === undefined) return;

  const privateKey = createPrivateKey({ key: Buffer.from(key), passphrase: passphrase ?? "" });
  if (!new X509Certificate(cert).checkPrivateKey(privateKey))
    throw new Error("the key does not match the certificate");
  nodeTls().createSecureContext({ cert, key, passphrase } as SecureContextOptions);
}
