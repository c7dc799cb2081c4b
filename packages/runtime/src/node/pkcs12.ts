/**
 * Converts a PKCS#12 key store (RFC 7292) to PEM. Given the store itself, Node trusts every
 * certificate authority in it. Given PEM, it only presents them to the peer, as Java does.
 *
 *   PFX          = SEQUENCE { version, ContentInfo(data: SEQUENCE OF ContentInfo), MAC }
 *   ContentInfo  = SEQUENCE { data | encryptedData, [0] content }   content: SEQUENCE OF SafeBag
 *   SafeBag      = SEQUENCE { key | encrypted key | certificate | ..., [0] value, attributes }
 *
 * OpenSSL opens the store first, so it is OpenSSL that checks the password, the MAC and the format.
 * As in Java, the MAC of a trust store is not verified without a password.
 */
import { createHash, createPrivateKey, X509Certificate, type KeyObject } from "node:crypto";
import type { TlsOptions } from "../tls-options.ts";
import { Asn1 } from "./asn1.ts";
import { nodeTls } from "./lazy-modules.ts";
import { decryptWithPassword } from "./password-encryption.ts";

/** Object identifiers, as the hexadecimal digits of their encoding. */
const DATA = "2a864886f70d010701";
const ENCRYPTED_DATA = "2a864886f70d010706";
const KEY_BAG = "2a864886f70d010c0a0101";
const ENCRYPTED_KEY_BAG = "2a864886f70d010c0a0102";
const CERTIFICATE_BAG = "2a864886f70d010c0a0103";
const NESTED_BAGS = "2a864886f70d010c0a0106";
const LOCAL_KEY_ID = "2a864886f70d010915";
/** The attribute by which keytool marks a trusted certificate, 2.16.840.1.113894.746875.1.1. */
const JAVA_TRUSTED = "6086480186f966adca7b0101";
const CACHED_TRUST_STORES_MAX = 16;

type KeyStoreOptions = Pick<TlsOptions, "cert" | "key" | "pfx" | "passphrase">;

interface PemKeyStore {
  readonly key: string;
  /** The key's certificate, followed by the others. */
  readonly cert: string;
}

interface Bag {
  readonly type: string;
  readonly value: Asn1;
  /** The object identifiers of the attributes. */
  readonly attributes: readonly string[];
}

/** Cached, because key derivation is slow by design and each connection needs the result. */
const pemCache = new WeakMap<Uint8Array, { passphrase: string; store: PemKeyStore }>();
/** Cached by a digest of the input, because a broker rereads its trust stores every few seconds. */
const trustStores = new Map<string, readonly string[]>();

/** Returns the options with `key` and `cert` in place of `pfx`. Throws if it cannot be opened. */
export function withPemKeyStore<Options extends KeyStoreOptions>(options: Options): Options {
  const { pfx, passphrase } = options;
  if (!pfx) return options;
  if (!Array.isArray(pfx)) return { ...options, pfx: undefined, ...toPem(pfx, passphrase) };
  // KafkaJS passes any option of `tls.connect`, where `pfx` may be a list.
  const stores = pfx.map((entry: Uint8Array & { buf?: Uint8Array; passphrase?: string }) =>
    toPem(entry.buf ?? entry, entry.passphrase ?? passphrase),
  );
  const [key, cert] = [stores.map((store) => store.key), stores.map((store) => store.cert)];
  return { ...options, pfx: undefined, key, cert };
}

function toPem(pfx: Uint8Array, password: string | undefined): PemKeyStore {
  const passphrase = password ?? "";
  const cached = pemCache.get(pfx);
  if (cached?.passphrase === passphrase) return cached.store;
  const bytes = Buffer.from(pfx);
  nodeTls().createSecureContext({ pfx: bytes, passphrase });
  const store = readPkcs12(bytes, passphrase);
  pemCache.set(pfx, { passphrase, store });
  return store;
}

/** Returns the first key of a store, and its certificates. Does not verify the MAC. */
export function readPkcs12(bytes: Buffer, passphrase: string): PemKeyStore {
  const bags = allBags(bytes, passphrase);
  const key = bags.flatMap((bag) => keyOf(bag, passphrase) ?? []).at(0);
  const certificates = bags
    .filter(({ type }) => type === CERTIFICATE_BAG)
    .map(({ value }) => new X509Certificate(value.at(1, 0).octets));
  const leaf = key && certificates.find((certificate) => certificate.checkPrivateKey(key));
  if (key === undefined || leaf === undefined)
    throw new Error("the PKCS#12 store has no key with a matching certificate");
  return {
    key: key.export({ type: "pkcs8", format: "pem" }),
    cert: [leaf, ...certificates.filter((certificate) => certificate !== leaf)].join(""),
  };
}

/** Returns the certificates that Java trusts: trusted entries, and each key's own certificate. */
export function readPkcs12Certificates(
  store: Uint8Array,
  password: string | null,
): readonly string[] {
  const id = createHash("sha256").update(JSON.stringify(password)).update(store).digest("hex");
  const cached = trustStores.get(id);
  if (cached !== undefined) return cached;
  const bytes = Buffer.from(store);
  if (password !== null) verifyMac(bytes, password);
  const certificates = trustStoreBags(bytes, password)
    .filter(({ type }) => type === CERTIFICATE_BAG)
    .filter(({ attributes }) =>
      attributes.some((name) => [JAVA_TRUSTED, LOCAL_KEY_ID].includes(name)),
    )
    .map(({ value }) => new X509Certificate(value.at(1, 0).octets).toString());
  if (trustStores.size >= CACHED_TRUST_STORES_MAX) trustStores.clear();
  trustStores.set(id, certificates);
  return certificates;
}

function verifyMac(pfx: Buffer, passphrase: string): void {
  const hasMac = Asn1.parse(pfx).children.length > 2;
  try {
    if (hasMac) nodeTls().createSecureContext({ pfx, passphrase });
  } catch (cause) {
    // Ignore other errors. After it verifies the MAC, Node rejects any store without a key.
    if (/mac verify/i.test(String(cause)))
      throw new Error("the store password is wrong, or the store is damaged", { cause });
  }
}

function trustStoreBags(bytes: Buffer, password: string | null): Bag[] {
  try {
    return allBags(bytes, password ?? "");
  } catch (cause) {
    const isBadDecrypt = (cause as { code?: unknown }).code === "ERR_OSSL_BAD_DECRYPT";
    if (password !== null || !isBadDecrypt) throw cause;
    throw new Error("the certificates are encrypted, and no store password is set", { cause });
  }
}

function allBags(bytes: Buffer, passphrase: string): Bag[] {
  const contents = Asn1.parse(Asn1.parse(bytes).at(1, 1, 0).octets).children;
  return contents.flatMap((content) => bagsOf(content, passphrase));
}

function bagsOf(content: Asn1, passphrase: string): Bag[] {
  const type = content.at(0).hex;
  if (type === DATA) return bagsIn(Asn1.parse(content.at(1, 0).octets));
  if (type !== ENCRYPTED_DATA) return [];
  const encrypted = content.at(1, 0, 1);
  const decrypted = decryptWithPassword(encrypted.at(1), encrypted.at(2).octets, passphrase);
  return bagsIn(Asn1.parse(decrypted));
}

function bagsIn(list: Asn1): Bag[] {
  return list.children.flatMap((bag) => {
    const [type, value] = [bag.at(0).hex, bag.at(1, 0)];
    const attributes = bag.children[2]?.children.map((attribute) => attribute.at(0).hex) ?? [];
    return type === NESTED_BAGS ? bagsIn(value) : [{ type, value, attributes }];
  });
}

function keyOf({ type, value }: Bag, passphrase: string): KeyObject | undefined {
  if (type !== KEY_BAG && type !== ENCRYPTED_KEY_BAG) return undefined;
  return createPrivateKey({ key: value.encoded, format: "der", type: "pkcs8", passphrase });
}
