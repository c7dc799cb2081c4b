// Import this module lazily, because the X.509 library takes a third of a second to load. The
// library requires this polyfill to be imported first.
import "reflect-metadata";

import { createPrivateKey, KeyObject, webcrypto } from "node:crypto";
import { isIP } from "node:net";

import { dateAt } from "@naru/runtime/node";
import * as x509 from "@peculiar/x509";

/** A certificate and its key, both in PEM. The key is PKCS#8, the only form that Java reads. */
export interface CertifiedKey {
  readonly certificate: string;
  readonly key: string;
}

export interface CertificateRequest {
  /** The distinguished name, such as `CN=naru`. */
  readonly subject: string;
  /** The signing CA. If omitted, the certificate is self-signed. */
  readonly issuer?: CertifiedKey;
  /** Subject alternative names (hosts and IP addresses). If omitted, this is a CA certificate. */
  readonly names?: readonly string[];
  readonly nowMs: number;
}

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" } as const;
const DAY_MS = 86_400_000;
const TEN_YEARS_MS = 3_653 * DAY_MS;

/** Generates a key and a ten-year certificate for both server and client authentication. */
export async function makeCertificate({
  subject,
  issuer,
  names,
  nowMs,
}: CertificateRequest): Promise<CertifiedKey> {
  const { publicKey, privateKey } = await webcrypto.subtle.generateKey(algorithm, true, [
    "sign",
    "verify",
  ]);

  const authority = issuer && new x509.X509Certificate(issuer.certificate);
  const certificate = await x509.X509CertificateGenerator.create({
    subject,
    issuer: authority?.subjectName ?? subject,
    // Backdate the certificate to tolerate clock skew.
    notBefore: dateAt(nowMs - DAY_MS),
    notAfter: dateAt(nowMs + TEN_YEARS_MS),
    publicKey,
    signingKey: issuer === undefined ? privateKey : await signingKeyOf(issuer),
    signingAlgorithm: algorithm,
    extensions: [
      ...usageExtensions(names),
      // Python 3.13 rejects certificates without these two extensions.
      await x509.SubjectKeyIdentifierExtension.create(publicKey),
      await x509.AuthorityKeyIdentifierExtension.create(authority?.publicKey ?? publicKey),
    ],
  });

  const key = KeyObject.from(privateKey).export({ type: "pkcs8", format: "pem" });
  return { certificate: `${certificate.toString("pem").trim()}\n`, key };
}

function signingKeyOf({ key }: CertifiedKey): Promise<webcrypto.CryptoKey> {
  const pkcs8 = createPrivateKey(key).export({ type: "pkcs8", format: "der" });
  return webcrypto.subtle.importKey("pkcs8", pkcs8, algorithm, false, ["sign"]);
}

function usageExtensions(names: readonly string[] | undefined): x509.Extension[] {
  const { keyCertSign, digitalSignature } = x509.KeyUsageFlags;
  if (names === undefined) {
    return [
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.KeyUsagesExtension(keyCertSign, true),
    ];
  }

  return [
    new x509.BasicConstraintsExtension(false, undefined, true),
    new x509.KeyUsagesExtension(digitalSignature, true),
    new x509.ExtendedKeyUsageExtension([
      x509.ExtendedKeyUsage.serverAuth,
      x509.ExtendedKeyUsage.clientAuth,
    ]),
    new x509.SubjectAlternativeNameExtension(
      names.map((value) => ({ type: isIP(value) === 0 ? "dns" : "ip", value })),
    ),
  ];
}
