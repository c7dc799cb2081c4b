import { quoted, syntaxError } from "../invalid-schema-error.ts";

const SPACE = /\s+|\/\/[^\n\r]*|\/\*[^]*?\*\//y;
const WORD = /[a-z_]\w*|\.?\d(?:e[+-]|[\w.])*/;
const STRING = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"|'[^'\\\n]*(?:\\.[^'\\\n]*)*'/;
const TOKEN = new RegExp(`${WORD.source}|${STRING.source}|/\\*|[^]|$`, "iy");
const STRING_PART =
  /\\(?:[0-7]{1,3}|[xX]\p{AHex}{1,2}|u\p{AHex}{4}|U00(?:0\p{AHex}|10)\p{AHex}{4}|.)|[^\\]+/gu;
const ESCAPE_LETTERS = "abfnrtv\\'\"?";
const ESCAPED_CHARACTERS = "\x07\b\f\n\r\t\v\\'\"?";
/** The limit of protoc for nested messages. */
const NESTING_MAX = 32;
const NAME_LENGTH_MAX = 512;

/** A cursor over the tokens of `.proto` text. */
export class ProtoTokens {
  /** The current token. Empty at the end of the text. */
  token = "";
  readonly #text: string;
  #offset = 0;
  #depth = 0;

  constructor(text: string) {
    this.#text = text;
    this.take();
  }

  /** Returns the current token and advances to the next. */
  take(): string {
    const taken = this.token;
    SPACE.lastIndex = this.#offset += taken.length;
    while (SPACE.test(this.#text)) this.#offset = SPACE.lastIndex;
    TOKEN.lastIndex = this.#offset;
    this.token = TOKEN.exec(this.#text)![0];
    if (["/*", '"', "'"].includes(this.token)) this.fail("the comment or string is not closed.");
    return taken;
  }

  /** Returns the token after the current one. */
  peek(): string {
    const offset = this.#offset;
    const current = this.take();
    const next = this.token;
    this.#offset = offset;
    this.token = current;
    return next;
  }

  accept(token: string): boolean {
    if (this.token !== token) return false;
    this.take();
    return true;
  }

  expect(token: string): void {
    if (!this.accept(token)) this.expected(`'${token}'`);
  }

  get isString(): boolean {
    return /^["']/.test(this.token);
  }

  get isIdentifier(): boolean {
    return /^[a-z_]/i.test(this.token);
  }

  identifier(): string {
    return this.isIdentifier ? this.take() : this.expected("a name");
  }

  /** Reads a dotted name, which may start with a dot. */
  name(): string {
    let name = (this.accept(".") ? "." : "") + this.identifier();
    while (this.accept(".")) name += `.${this.identifier()}`;
    if (name.length > NAME_LENGTH_MAX) this.fail(`a name exceeds ${NAME_LENGTH_MAX} characters.`);
    return name;
  }

  integer(min: number | bigint, max: number | bigint): bigint {
    const sign = this.accept("-") ? -1n : 1n;
    const value = /^(0x[\da-f]{1,32}|0[0-7]{0,32}|[1-9]\d{0,32})$/i.test(this.token)
      ? sign * BigInt(this.token.replace(/^0(?=\d)/, "0o"))
      : undefined;
    if (value === undefined || value < min || value > max)
      this.expected(`an integer from ${min} to ${max}`);
    this.take();
    return value;
  }

  /** Reads adjacent string literals as bytes. */
  bytes(): Buffer {
    if (!this.isString) this.expected("a string");
    const parts: Buffer[] = [];
    for (; this.isString; this.take()) {
      for (const [part] of this.token.slice(1, -1).matchAll(STRING_PART))
        parts.push(part.startsWith("\\") ? this.#unescape(part.slice(1)) : Buffer.from(part));
    }
    return Buffer.concat(parts);
  }

  string(): string {
    return this.bytes().toString();
  }

  /** Reads `{ ... }`, calling `statement` for each statement that is not empty. */
  block(statement: () => void): void {
    this.expect("{");
    this.#depth += 1;
    if (this.#depth > NESTING_MAX) this.fail(`nesting exceeds the limit of ${NESTING_MAX} levels.`);
    while (!this.accept("}")) {
      if (this.token === "") this.expected("'}'");
      if (!this.accept(";")) statement();
    }
    this.#depth -= 1;
  }

  expected(expected: string): never {
    const found = this.token === "" ? "the end of the schema" : quoted(this.token);
    return this.fail(`expected ${expected}, found ${found}.`);
  }

  fail(problem: string): never {
    throw syntaxError(this.#text, this.#offset, problem);
  }

  #unescape(code: string): Buffer {
    if (/^[0-7]/.test(code)) return Buffer.of(Number.parseInt(code, 8));
    const hex = Number.parseInt(code.slice(1), 16);
    if (/^x./i.test(code)) return Buffer.of(hex);
    if (/^u./i.test(code)) return Buffer.from(String.fromCodePoint(hex));
    return Buffer.from(
      ESCAPED_CHARACTERS[ESCAPE_LETTERS.indexOf(code)] ??
        this.fail(`invalid escape sequence \\${code}.`),
    );
  }
}

/** Escapes bytes as protoc does in the default value of a `bytes` field. */
export function escapeBytes(bytes: Buffer): string {
  return bytes.toString("latin1").replaceAll(/[^ -~]|["'\\]/g, escapeCharacter);
}

/** Returns a string literal in double quotes. */
export function stringLiteral(text: string): string {
  return `"${text.replaceAll(/[^ -~\u0080-\uffff]|["\\]/g, escapeCharacter)}"`;
}

function escapeCharacter(character: string): string {
  return /[\n\r\t"'\\]/.test(character)
    ? `\\${ESCAPE_LETTERS[ESCAPED_CHARACTERS.indexOf(character)]}`
    : `\\${character.charCodeAt(0).toString(8).padStart(3, "0")}`;
}
