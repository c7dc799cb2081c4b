import { TextDecoder } from "@naru/runtime";

/**
 * Formats a certificate's distinguished name as Java's X500Principal does (RFC 2253), by parsing
 * the DER encoding:
 *
 *   Certificate  = SEQUENCE { SEQUENCE { [0] version?, serial, algorithm, issuer, validity, Name
 *   Name         = SEQUENCE OF SET OF SEQUENCE { OBJECT IDENTIFIER, value }
 *
 * Node's own formatting differs in order, escaping and keywords.
 */

interface DerValue {
  readonly tag: number;
  readonly content: Uint8Array;
  /** The complete encoding, including the tag and length. */
  readonly encodedBytes: Uint8Array;
}

const keywords: ReadonlyMap<string, string> = new Map([
  ["2.5.4.3", "CN"],
  ["2.5.4.6", "C"],
  ["2.5.4.7", "L"],
  ["2.5.4.8", "ST"],
  ["2.5.4.9", "STREET"],
  ["2.5.4.10", "O"],
  ["2.5.4.11", "OU"],
  ["0.9.2342.19200300.100.1.1", "UID"],
  ["0.9.2342.19200300.100.1.25", "DC"],
]);

/** By tag: UTF8String, PrintableString, T61String, IA5String, GeneralString, BMPString. */
const encodings: ReadonlyMap<number, string> = new Map([
  [0x0c, "utf-8"],
  [0x13, "utf-8"],
  [0x14, "latin1"],
  [0x16, "utf-8"],
  [0x1b, "utf-8"],
  [0x1e, "utf-16be"],
]);

const VERSION_TAG = 0xa0;

/** Returns the subject of a DER certificate. Throws if the bytes are malformed. */
export function subjectOf(certificate: Uint8Array): string {
  const fields = valuesIn(valueAt(valueAt(certificate, 0).content, 0).content);
  const subject = fields[fields[0]?.tag === VERSION_TAG ? 5 : 4];
  if (subject === undefined) throw new RangeError("the certificate has no subject");
  return distinguishedName(subject.encodedBytes);
}

/** Formats a DER-encoded distinguished name. */
export function distinguishedName(name: Uint8Array): string {
  return valuesIn(valueAt(name, 0).content)
    .map(({ content }) => valuesIn(content).map(attributeText).join("+"))
    .toReversed()
    .join(",");
}

function attributeText({ content }: DerValue): string {
  const type = valueAt(content, 0);
  const value = valueAt(content, type.encodedBytes.length);
  const oid = oidText(type.content);
  const [keyword, encoding] = [keywords.get(oid), encodings.get(value.tag)];
  if (keyword === undefined || encoding === undefined) {
    return `${keyword ?? oid}=#${Buffer.from(value.encodedBytes).toString("hex")}`;
  }
  // Decode strictly, so that two different names never produce the same string.
  const text = new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(value.content);
  const escaped = text
    .replaceAll(/[,=+<>#;"\\]/g, "\\$&")
    .replaceAll("\0", "\\00")
    .replaceAll(/^[ \r]+|(?<![ \r])[ \r]+$/g, (blanks) => blanks.replaceAll(/./gs, "\\$&"));
  return `${keyword}=${escaped}`;
}

function oidText(bytes: Uint8Array): string {
  const arcs: bigint[] = [];
  let arc = 0n;
  for (const byte of bytes) {
    arc = (arc << 7n) | BigInt(byte & 0x7f);
    if (byte >= 0x80) continue;
    arcs.push(arc);
    arc = 0n;
  }
  // The first number encodes two arcs.
  const [combined = 0n, ...rest] = arcs;
  const first = combined < 80n ? combined / 40n : 2n;
  return [first, combined - 40n * first, ...rest].join(".");
}

function valuesIn(bytes: Uint8Array): DerValue[] {
  const values: DerValue[] = [];
  for (let at = 0; at < bytes.length; at += values.at(-1)!.encodedBytes.length)
    values.push(valueAt(bytes, at));
  return values;
}

function valueAt(bytes: Uint8Array, at: number): DerValue {
  const lengthByte = bytes[at + 1] ?? 0;
  const start = at + 2 + (lengthByte < 0x80 ? 0 : lengthByte - 0x80);
  const length =
    lengthByte < 0x80
      ? lengthByte
      : bytes.subarray(at + 2, start).reduce((sum, byte) => sum * 256 + byte, 0);
  const end = start + length;
  if (lengthByte === 0x80 || end > bytes.length)
    throw new RangeError("the certificate is not in DER");
  return {
    tag: bytes[at]!,
    content: bytes.subarray(start, end),
    encodedBytes: bytes.subarray(at, end),
  };
}
