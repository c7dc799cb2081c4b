import {
  FieldDescriptorProto_Type as Type,
  type FieldDescriptorProto,
} from "@bufbuild/protobuf/wkt";
import { keywordOf } from "./proto-fields.ts";
import { escapeBytes, type ProtoTokens } from "./proto-tokens.ts";

/** An option as written, before its name is resolved. */
export interface UnresolvedOption {
  /** The parts of the name. An extension is in parentheses. */
  readonly path: readonly string[];
  /** The value in Protobuf text format. */
  readonly value: string;
}

/** Reads `name = value`. */
export function readOption(tokens: ProtoTokens): UnresolvedOption {
  const path: string[] = [];
  do {
    if (tokens.accept("(")) {
      path.push(`(${tokens.name()})`);
      tokens.expect(")");
    } else path.push(tokens.identifier());
  } while (tokens.accept("."));
  tokens.expect("=");
  return { path, value: readValue(tokens) };
}

function readValue(tokens: ProtoTokens): string {
  if (tokens.isString) return `"${escapeBytes(tokens.bytes())}"`;
  if (tokens.token !== "{") return (tokens.accept("-") ? "-" : "") + tokens.take();
  const parts: string[] = [];
  tokens.block(() => {
    const part = readValue(tokens);
    parts.push(part, /^[./[]$/.test(part) || /^[./\]]$/.test(tokens.token) ? "" : " ");
  });
  return `{${parts.join("")}}`;
}

/** Reads a field's default value, and returns it in the notation of a descriptor. */
export function readDefault(tokens: ProtoTokens, { type, typeName }: FieldDescriptorProto): string {
  if (typeName !== "") return tokens.identifier();
  if (type === Type.STRING) return tokens.string();
  if (type === Type.BYTES) return escapeBytes(tokens.bytes());
  if (type === Type.BOOL)
    return /^(true|false)$/.test(tokens.token) ? tokens.take() : tokens.expected("true or false");
  if (type === Type.FLOAT || type === Type.DOUBLE) return readFloat(tokens);
  const count = 2n ** BigInt(keywordOf(type).slice(-2));
  const min = /^(uint|fixed)/.test(keywordOf(type)) ? 0n : -count / 2n;
  return String(tokens.integer(min, min + count - 1n));
}

function readFloat(tokens: ProtoTokens): string {
  const sign = tokens.accept("-") ? "-" : "";
  if (/^(inf|nan)$/.test(tokens.token)) return sign + tokens.take();
  if (!Number.isFinite(Number(tokens.token))) tokens.expected("a number");
  return sign + String(Number(tokens.take()));
}
