import type { ConfigProblem } from "@naru/config";
import { messageOf, type TlsOptions } from "@naru/runtime";

/** Reads a whole file; throws when it cannot. */
export type ReadFile = (path: string) => Uint8Array;

type Format = "pem" | "pkcs12" | "jks";

/**
 * Reads key and trust stores. Java takes either of its formats under either name, so the first
 * bytes say what a file is. Node reads PEM, and PKCS#12 with a key in it.
 */
export class StoreReader {
  readonly #readFile: ReadFile;
  readonly #problems: ConfigProblem[];

  constructor(readFile: ReadFile, problems: ConfigProblem[]) {
    this.#readFile = readFile;
    this.#problems = problems;
  }

  /** Refuses kinds of store that are no file of these formats, such as PKCS11. */
  checkTypes(types: { readonly keystore: string; readonly truststore: string }): void {
    for (const [store, type] of Object.entries(types)) {
      if (!/^(PEM|PKCS12|JKS)$/i.test(type))
        this.#refuse(`ssl.${store}.type`, `found ${type}, expected PEM or PKCS12.`);
    }
  }

  /** Authorities in PEM; undefined stands for the well-known ones. */
  trustStore(path: string | null): Uint8Array | undefined {
    const key = "ssl.truststore.location";
    const bytes = this.#read(key, path);
    if (bytes === undefined || formatOf(bytes) === "pem") return bytes;
    this.#refuse(key, `${path} is a trust store of Java's, expected PEM. Make one of it:`, [
      `keytool -list -rfc -keystore ${path} > ca.pem`,
    ]);
    return undefined;
  }

  /** This side's certificate and key. */
  keyStore(
    path: string | null,
    passwords: { readonly storePassword: string | null; readonly keyPassword: string | null },
  ): Pick<TlsOptions, "cert" | "key" | "pfx" | "passphrase"> {
    const key = "ssl.keystore.location";
    const bytes = this.#read(key, path);
    if (bytes === undefined) return {};
    const { storePassword, keyPassword } = passwords;
    switch (formatOf(bytes)) {
      case "pem":
        return { cert: bytes, key: bytes, passphrase: keyPassword ?? undefined };
      case "pkcs12":
        return { pfx: bytes, passphrase: storePassword ?? undefined };
      case "jks":
        this.#refuse(key, `${path} is a JKS key store, expected PKCS#12 or PEM. Make one of it:`, [
          `keytool -importkeystore -srckeystore ${path} -destkeystore ${path}.p12`,
          "-deststoretype PKCS12",
        ]);
        return {};
    }
  }

  #read(key: string, path: string | null): Uint8Array | undefined {
    if (path === null) return undefined;
    try {
      return this.#readFile(path);
    } catch (error) {
      this.#refuse(key, `${path} cannot be read: ${messageOf(error)}`);
      return undefined;
    }
  }

  #refuse(key: string, problem: string, command: readonly string[] = []): void {
    this.#problems.push({ key, problem: [`${key}: ${problem}`, ...command].join(" ") });
  }
}

function formatOf(bytes: Uint8Array): Format {
  if (bytes[0] === 0xfe && bytes[1] === 0xed) return "jks";
  // JCEKS, which the same command converts.
  if (bytes[0] === 0xce && bytes[1] === 0xce) return "jks";
  // An ASN.1 sequence, which no text begins with but for the digit 0.
  return bytes[0] === 0x30 && (bytes[1] ?? 0) >= 0x80 ? "pkcs12" : "pem";
}
