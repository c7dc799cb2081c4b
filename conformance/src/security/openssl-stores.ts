import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";

export const STORE_PASSWORD = "secret1";

/**
 * Certificates and stores in one directory, created with openssl and keytool.
 *
 *   root-ca -> issuing-ca -> server          namesake-ca: root-ca's subject with a different key
 *   clients-ca -> team-ca -> client, impostor
 */
export class OpensslStores {
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
    this.#issue("namesake-ca", { subject: "root-ca" });
    for (const chain of [
      ["root-ca", "issuing-ca", "server"],
      ["clients-ca", "team-ca", "client"],
    ])
      for (const [at, name] of chain.entries()) this.#issue(name, { issuer: chain[at - 1] });
    this.#issue("impostor", { issuer: "team-ca" });
  }

  pathOf(file: string): string {
    return path.join(this.#directory, file);
  }

  /** Returns the certificates with these names as PEM. */
  certificates(...names: string[]): string {
    return names.map((name) => fs.readFileSync(this.pathOf(`${name}.crt`), "utf8")).join("");
  }

  /** Writes a PEM key store with the key of the first name, and returns its settings. */
  pemKeyStore(...chain: string[]): Record<string, string> {
    const key = fs.readFileSync(this.pathOf(`${chain[0]}.key`), "utf8");
    const file = this.write(`${chain.join("+")}.keys.pem`, key + this.certificates(...chain));
    return { "ssl.keystore.type": "PEM", "ssl.keystore.location": file };
  }

  /** Writes a PKCS#12 key store with the client's whole chain, and returns its settings. */
  pkcs12KeyStore(tool: "openssl" | "openssl with 3DES" | "keytool"): Record<string, string> {
    const file = `${tool.replaceAll(" ", "-")}.p12`;
    if (tool === "keytool") {
      this.pkcs12KeyStore("openssl");
      const source = `-srckeystore openssl.p12 -srcstorepass ${STORE_PASSWORD}`;
      this.run(
        `keytool -importkeystore -noprompt ${source} -destkeystore ${file} -storepass ${STORE_PASSWORD}`,
      );
    } else {
      this.write("chain.pem", this.certificates("team-ca", "clients-ca"));
      const legacyCipherFlags =
        tool === "openssl" ? "" : " -certpbe PBE-SHA1-3DES -keypbe PBE-SHA1-3DES";
      const input = "-inkey client.key -in client.crt -certfile chain.pem";
      this.run(
        `openssl pkcs12 -export ${input} -out ${file} -passout pass:${STORE_PASSWORD}${legacyCipherFlags}`,
      );
    }
    return {
      "ssl.keystore.type": "PKCS12",
      "ssl.keystore.location": this.pathOf(file),
      "ssl.keystore.password": STORE_PASSWORD,
    };
  }

  /** Writes a PEM trust store, and returns its settings. Without names there is no trust store. */
  pemTrustStore(...names: string[]): Record<string, string> {
    if (names.length === 0) return {};
    const file = this.write(`${names.join("+")}.trust.pem`, this.certificates(...names));
    return { "ssl.truststore.type": "PEM", "ssl.truststore.location": file };
  }

  write(file: string, text: string): string {
    fs.writeFileSync(this.pathOf(file), text);
    return this.pathOf(file);
  }

  /** Runs a command in the directory, and returns its output. */
  run(line: string): string {
    const [command, ...args] = line.split(" ");
    return execFileSync(command!, args, { cwd: this.#directory, stdio: "pipe", encoding: "utf8" });
  }

  #issue(
    name: string,
    { issuer, subject = name }: { issuer?: string | undefined; subject?: string },
  ): void {
    const signer = issuer === undefined ? "" : ` -CA ${issuer}.crt -CAkey ${issuer}.key`;
    const constraints = name.endsWith("-ca") ? "TRUE" : "FALSE -addext subjectAltName=IP:127.0.0.1";
    this.run(
      `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${subject}` +
        `${signer} -keyout ${name}.key -out ${name}.crt -addext basicConstraints=critical,CA:${constraints}`,
    );
  }
}
