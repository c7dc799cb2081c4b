// Certificates and tokens for tests of a secured broker.
import { generateKeyPairSync, sign } from "node:crypto";
import fs from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";

import {
  makeCertificate,
  type CertificateRequest,
  type CertifiedKey,
} from "../../../packages/cli/src/secure/certificates.ts";

export { makeCertificate };

export const ISSUER = "https://issuer.example";
export const AUDIENCE = "kafka";

/** A certificate authority, a server certificate and a token issuer, with their files. */
export class TestKeys {
  readonly authority: CertifiedKey;
  readonly signer = generateKeyPairSync("ec", { namedCurve: "P-256" });
  readonly keySet = JSON.stringify({
    keys: [{ ...this.signer.publicKey.export({ format: "jwk" }), kid: "one" }],
  });
  readonly #directory: string;

  private constructor(directory: string, authority: CertifiedKey) {
    this.#directory = directory;
    this.authority = authority;
  }

  static async make(directory: string): Promise<TestKeys> {
    const keys = new TestKeys(
      directory,
      await makeCertificate({ subject: "CN=Test authority", nowMs: Date.now() }),
    );
    keys.write("ca.crt", keys.authority.certificate);
    keys.write("jwks.json", keys.keySet);
    await keys.renewServer();
    return keys;
  }

  /** The broker configuration that uses these files. */
  get settings(): Record<string, string> {
    return {
      "ssl.keystore.type": "PEM",
      "ssl.keystore.location": this.fileOf("server.pem"),
      "ssl.truststore.type": "PEM",
      "ssl.truststore.location": this.fileOf("ca.crt"),
      "sasl.oauthbearer.jwks.endpoint.url": pathToFileURL(this.fileOf("jwks.json")).href,
      "sasl.oauthbearer.expected.issuer": ISSUER,
      "sasl.oauthbearer.expected.audience": AUDIENCE,
    };
  }

  fileOf(name: string): string {
    return path.join(this.#directory, name);
  }

  /** Replaces a file atomically and returns its path. */
  write(name: string, content: string | Uint8Array): string {
    fs.writeFileSync(this.fileOf("part"), content);
    fs.renameSync(this.fileOf("part"), this.fileOf(name));
    return this.fileOf(name);
  }

  /** Returns a private key and its loopback certificate in one PEM text. */
  async identity(subject: string, overrides: Partial<CertificateRequest> = {}): Promise<string> {
    const { key, certificate } = await makeCertificate({
      subject,
      issuer: this.authority,
      names: ["localhost", "127.0.0.1"],
      nowMs: Date.now(),
      ...overrides,
    });
    return key + certificate;
  }

  async renewServer(overrides: Partial<CertificateRequest> = {}): Promise<void> {
    this.write("server.pem", await this.identity("CN=naru", overrides));
  }

  /** Returns a token for alice that is valid for an hour, unless `claims` override that. */
  token(claims: object = {}, header: object = {}): string {
    const seconds = Math.floor(Date.now() / 1_000);
    const parts = [
      { alg: "ES256", kid: "one", ...header },
      {
        sub: "alice",
        iss: ISSUER,
        aud: AUDIENCE,
        iat: seconds - 7_200,
        exp: seconds + 3_600,
        ...claims,
      },
    ];
    const signingInput = parts
      .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
      .join(".");
    const signature = sign("sha256", Buffer.from(signingInput), {
      key: this.signer.privateKey,
      dsaEncoding: "ieee-p1363",
    });
    return `${signingInput}.${signature.toString("base64url")}`;
  }
}
