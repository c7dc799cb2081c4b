const CONSTRUCTED = 0x20;
const INDEFINITE_LENGTH = 0x80;
const LENGTH_BYTES_MAX = 4;
const DEPTH_MAX = 32;

/** An ASN.1 value in BER (X.690), which some tools write into key stores in place of DER. */
export class Asn1 {
  /** The whole value, with its tag and length. */
  readonly encoded: Buffer;
  readonly children: readonly Asn1[];
  readonly #content: Buffer | undefined;

  private constructor(encoded: Buffer, content: Buffer | Asn1[]) {
    this.encoded = encoded;
    this.children = Array.isArray(content) ? content : [];
    this.#content = Array.isArray(content) ? undefined : content;
  }

  /** Parses the value at the start of `bytes`. Throws if it is malformed. */
  static parse(bytes: Buffer, depth = 0): Asn1 {
    if (depth > DEPTH_MAX) throw malformed("it is nested too deeply");
    const { start, end } = contentRange(bytes);
    if ((bytes[0]! & CONSTRUCTED) === 0) {
      if (end === undefined) throw malformed("a primitive value has no length");
      return new Asn1(bytes.subarray(0, end), bytes.subarray(start, end));
    }
    const children: Asn1[] = [];
    let at = start;
    // An indefinite-length value ends with two zero bytes.
    while (end === undefined ? bytes[at] !== 0 || bytes[at + 1] !== 0 : at < end) {
      const child = Asn1.parse(bytes.subarray(at, end), depth + 1);
      children.push(child);
      at += child.encoded.length;
    }
    return new Asn1(bytes.subarray(0, end ?? at + 2), children);
  }

  /** The content of a primitive value, or of an octet string that is split into parts. */
  get octets(): Buffer {
    return this.#content ?? Buffer.concat(this.children.map(({ octets }) => octets));
  }

  get hex(): string {
    return this.octets.toString("hex");
  }

  get integer(): number {
    return Number.parseInt(this.hex, 16);
  }

  /** Returns the descendant at a path of child indexes. Throws if there is none. */
  at(index: number, ...rest: number[]): Asn1 {
    const child = this.children[index];
    if (child === undefined) throw malformed("a field is missing");
    const [next, ...others] = rest;
    return next === undefined ? child : child.at(next, ...others);
  }
}

function contentRange(bytes: Buffer): { start: number; end: number | undefined } {
  const first = bytes[1];
  if (first === undefined) throw malformed("it is truncated");
  if (first === INDEFINITE_LENGTH) return { start: 2, end: undefined };
  const lengthBytes = Math.max(0, first - INDEFINITE_LENGTH);
  const start = 2 + lengthBytes;
  if (lengthBytes > LENGTH_BYTES_MAX || start > bytes.length) throw malformed("it is truncated");
  const end = start + (lengthBytes === 0 ? first : bytes.readUIntBE(2, lengthBytes));
  if (end > bytes.length) throw malformed("it is truncated");
  return { start, end };
}

function malformed(reason: string): Error {
  return new Error(`malformed ASN.1: ${reason}`);
}
