// Avro's binary encoding (specification 1.12), read with the schema that it was written with.
// Five bytes can announce a billion nulls, so every value counts against a budget. A union's value
// stands by itself; decimals are text; other logical types are shown as the type below them.
const VALUES_MAX = 200_000;
const LONG_BYTES_MAX = 10;
const DECIMAL = { bytesMax: 64, scaleMax: 200 };

type AvroSchema = string | AvroSchema[] | ComplexSchema;

/** Each type has some of these. */
interface ComplexSchema {
  readonly type: AvroSchema;
  readonly name?: string;
  readonly namespace?: string;
  readonly fields: readonly { readonly name: string; readonly type: AvroSchema }[];
  readonly symbols: readonly string[];
  readonly items: AvroSchema;
  readonly values: AvroSchema;
  readonly size: number;
  readonly logicalType?: string;
  readonly scale?: number;
}

type Read = (from: AvroBytes) => unknown;

class AvroBytes {
  at = 0;
  readonly #bytes: Buffer;
  #valuesLeft = VALUES_MAX;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  value(read: Read): unknown {
    this.#valuesLeft -= 1;
    if (this.#valuesLeft < 0) throw new RangeError(`it has more than ${VALUES_MAX} values`);
    return read(this);
  }

  /** So many bytes; without a length, as many as the next number says. */
  take(length = Number(this.long())): Buffer {
    const left = this.#bytes.length - this.at;
    if (!(length >= 0 && length <= left))
      throw new RangeError(`expected ${length} bytes, but only ${left} remain`);
    return this.#bytes.subarray(this.at, (this.at += length));
  }

  /** A zig-zag varint. */
  long(): bigint {
    let bits = 0n;
    for (let index = 0; index < LONG_BYTES_MAX && this.at < this.#bytes.length; index += 1) {
      const byte = this.#bytes[this.at++]!;
      bits |= BigInt(byte & 0x7f) << BigInt(7 * index);
      if (byte < 0x80) return (bits >> 1n) ^ -(bits & 1n);
    }
    throw new RangeError("a variable-length integer is not terminated");
  }

  choice<T>(choices: readonly T[]): T {
    const index = Number(this.long());
    if (choices[index] === undefined)
      throw new RangeError(`index ${index} is out of range for ${choices.length} choices`);
    return choices[index];
  }

  /** Blocks until an empty one. After a negative count stands the block's size. */
  items(read: Read): unknown[] {
    const items = [];
    for (let count = Number(this.long()); count !== 0; count = Number(this.long())) {
      if (count < 0) this.long();
      for (let left = Math.abs(count); left > 0; left -= 1) items.push(this.value(read));
    }
    return items;
  }
}

const primitives: Readonly<Record<string, Read>> = {
  null: () => null,
  boolean: (from) => from.take(1)[0] !== 0,
  int: (from) => from.long(),
  long: (from) => from.long(),
  float: (from) => from.take(4).readFloatLE(),
  double: (from) => from.take(8).readDoubleLE(),
  bytes: (from) => from.take(),
  string: (from) => from.take().toString(),
};

/** Reads values of the last of these schemas, which may name types of the others. */
export function avroDecoder(texts: readonly string[]): (bytes: Buffer) => unknown {
  const named = new Map(Object.entries(primitives));
  const read = texts.map((text) => compile(JSON.parse(text) as AvroSchema, "", named)).at(-1)!;
  return (bytes) => {
    const from = new AvroBytes(bytes);
    const value = read(from);
    if (from.at < bytes.length)
      throw new RangeError(`${bytes.length - from.at} trailing bytes remain`);
    return value;
  };
}

function compile(schema: AvroSchema, namespace: string, named: Map<string, Read>): Read {
  if (typeof schema === "string") {
    const read = named.get(`${namespace}.${schema}`) ?? named.get(schema);
    if (read === undefined) throw new TypeError(`unknown type ${schema}`);
    return read;
  }
  if (Array.isArray(schema)) {
    const branches = schema.map((branch) => compile(branch, namespace, named));
    return (from) => from.choice(branches)(from);
  }
  const { name = "" } = schema;
  const parts = (name.includes(".") ? name : `${schema.namespace ?? namespace}.${name}`).split(".");
  const read: Read = (from) =>
    schema.logicalType === "decimal" ? decimalOf(body(from), schema) : body(from);
  // Before its fields, which may be of this very type.
  if (name !== "") named.set(parts.join(".").replace(/^\./, ""), read);
  const body = compileBody(schema, (inner) => compile(inner, parts.slice(0, -1).join("."), named));
  return read;
}

function compileBody(schema: ComplexSchema, inner: (schema: AvroSchema) => Read): Read {
  switch (schema.type) {
    case "record":
    case "error": {
      const fields = schema.fields.map(({ name, type }) => [name, inner(type)] as const);
      return (from) => Object.fromEntries(fields.map(([name, read]) => [name, from.value(read)]));
    }
    case "array": {
      const read = inner(schema.items);
      return (from) => from.items(read);
    }
    case "map": {
      const read = inner(schema.values);
      return (from) =>
        Object.fromEntries(
          from.items(() => [from.take().toString(), read(from)]) as [string, unknown][],
        );
    }
    case "enum":
      return (from) => from.choice(schema.symbols);
    case "fixed":
      return (from) => from.take(schema.size);
    default:
      return inner(schema.type);
  }
}

/** A big-endian integer in two's complement, with `scale` digits after the point. */
function decimalOf(bytes: unknown, { scale = 0 }: ComplexSchema): unknown {
  if (!Buffer.isBuffer(bytes) || bytes.length > DECIMAL.bytesMax || scale > DECIMAL.scaleMax)
    return bytes;
  const unscaled = BigInt.asIntN(8 * bytes.length, BigInt(`0x0${bytes.toString("hex")}`));
  const digits = String(unscaled).replace(/\d+/, (all) => all.padStart(scale + 1, "0"));
  return scale > 0 ? `${digits.slice(0, -scale)}.${digits.slice(-scale)}` : digits;
}
