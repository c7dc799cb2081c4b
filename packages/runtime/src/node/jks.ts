/**
 * Reads a JKS store, the format of Java's keytool before Java 9. Integers are big-endian.
 *
 *   Store       = 0xFEEDFEED, version: int32 (1 or 2), count: int32, Entry*, digest
 *   Entry       = 1: int32, alias: Text, date: int64, key: Bytes, count: int32, Certificate*
 *               | 2: int32, alias: Text, date: int64, Certificate
 *   Certificate = type: Text (only in version 2), Bytes
 *   Text        = length: uint16, bytes           Bytes = length: int32, bytes
 *
 * The digest is SHA-1 of the password in UTF-16, a fixed phrase, and all bytes before the digest.
 * As in Java, it is not verified without a password. Certificates are not encrypted.
 */
import { createHash, createPrivateKey, X509Certificate } from "node:crypto";
import { Asn1 } from "./asn1.ts";

const MAGIC = 0xfe_ed_fe_ed;
const KEY_ENTRY = 1;
const CERTIFICATE_ENTRY = 2;
const DATE_BYTES = 8;
const SHA1_BYTES = 20;
const DIGEST_PHRASE = "Mighty Aphrodite";
/** The object identifier of Sun's key protection, 1.3.6.1.4.1.42.2.17.1.1. */
const KEY_PROTECTOR = "2b060104012a02110101";

interface Entry {
  readonly encryptedKey: Buffer | undefined;
  /** A key's certificate and its issuers, or one trusted certificate. */
  readonly chain: readonly Buffer[];
}

/** Returns the first private key of a JKS store and its certificate chain, as PEM. */
export function readJksKey(
  bytes: Uint8Array,
  { password, keyPassword }: Readonly<Record<"password" | "keyPassword", string | null>>,
): { readonly key: string; readonly cert: string } {
  const entry = entriesOf(bytes, password).find(({ encryptedKey }) => encryptedKey !== undefined);
  if (entry?.encryptedKey === undefined) throw new Error("the store has no private key");
  const der = decryptKey(entry.encryptedKey, keyPassword ?? password ?? "");
  const key = createPrivateKey({ key: der, format: "der", type: "pkcs8" });
  return {
    key: key.export({ type: "pkcs8", format: "pem" }),
    cert: entry.chain.map(pemOf).join(""),
  };
}

/** Returns the certificates that Java trusts: trusted entries, and each key's own certificate. */
export function readJksCertificates(bytes: Uint8Array, password: string | null): string[] {
  return entriesOf(bytes, password).flatMap(({ chain }) => chain.slice(0, 1).map(pemOf));
}

function entriesOf(bytes: Uint8Array, password: string | null): Entry[] {
  const store = Buffer.from(bytes);
  let position = 0;
  const readBytes = (sizeBytes: number): Buffer => {
    if (position + sizeBytes > store.length) throw new Error("the store is truncated");
    return store.subarray(position, (position += sizeBytes));
  };
  const readInt32 = (): number => readBytes(4).readUInt32BE();
  const skipText = (): void => void readBytes(readBytes(2).readUInt16BE());
  const [magic, version] = [readInt32(), readInt32()];
  if (magic !== MAGIC || (version !== 1 && version !== 2))
    throw new Error("the store has an unknown JKS version");

  const readEntry = (): Entry => {
    const kind = readInt32();
    if (kind !== KEY_ENTRY && kind !== CERTIFICATE_ENTRY)
      throw new Error("the store has an entry of an unknown type");
    skipText();
    readBytes(DATE_BYTES);
    const encryptedKey = kind === KEY_ENTRY ? readBytes(readInt32()) : undefined;
    const chain: Buffer[] = [];
    for (let count = kind === KEY_ENTRY ? readInt32() : 1; count > 0; count -= 1) {
      if (version === 2) skipText();
      chain.push(readBytes(readInt32()));
    }
    return { encryptedKey, chain };
  };
  const entries: Entry[] = [];
  for (let remaining = readInt32(); remaining > 0; remaining -= 1) entries.push(readEntry());
  const content = store.subarray(0, position);
  const digest = readBytes(SHA1_BYTES);
  if (password !== null && !digest.equals(sha1(password, Buffer.from(DIGEST_PHRASE), content)))
    throw new Error("the store password is wrong, or the store is damaged");
  return entries;
}

/** Decrypts a key. The data is a salt, the key XORed with a digest chain, and the key's digest. */
function decryptKey(encryptedKey: Buffer, password: string): Buffer {
  const info = Asn1.parse(encryptedKey);
  if (info.at(0, 0).hex !== KEY_PROTECTOR)
    throw new Error("the private key uses an unsupported cipher");
  const data = info.at(1).octets;
  const key = Buffer.from(data.subarray(SHA1_BYTES, -SHA1_BYTES));
  let pad = data.subarray(0, SHA1_BYTES);
  for (let at = 0; at < key.length; at += 1) {
    if (at % SHA1_BYTES === 0) pad = sha1(password, pad);
    key[at]! ^= pad[at % SHA1_BYTES]!;
  }
  if (!sha1(password, key).equals(data.subarray(-SHA1_BYTES)))
    throw new Error("the key password is wrong");
  return key;
}

function sha1(password: string, ...parts: Buffer[]): Buffer {
  const hash = createHash("sha1").update(Buffer.from(password, "utf16le").swap16());
  for (const part of parts) hash.update(part);
  return hash.digest();
}

function pemOf(certificate: Buffer): string {
  return new X509Certificate(certificate).toString();
}
