/**
 * The JAAS login configuration file that Java reads.
 *
 *   File    = Section*
 *   Section = name { Module* } ;
 *   Module  = class flag (name = value)* ;
 *
 * Names and values are words, or text in single or double quotes with Java's escapes. Comments are
 * written as in Java. An error gives a line number and never quotes the file, which has passwords.
 */

/** A login module and its options. */
export interface LoginModule {
  readonly className: string;
  readonly options: ReadonlyMap<string, string>;
}

/** The login modules of a file, by section name. */
export type JaasSections = ReadonlyMap<string, readonly LoginModule[]>;

interface Token {
  readonly kind: "text" | "{" | "}" | "=" | ";" | "invalid";
  readonly text: string;
  readonly line: number;
}

const PACKAGE = "org.apache.kafka.common.security";
const TOKEN = new RegExp(
  [
    String.raw`(\s+|//[^\r\n]*|/\*[^]*?\*/)`,
    "([{}=;])",
    String.raw`"((?:[^"\\\r\n]|\\[^\r\n])*)"`,
    String.raw`'((?:[^'\\\r\n]|\\[^\r\n])*)'`,
    String.raw`([\p{L}\p{N}.$*_-]+)`,
    "[^]",
  ].join("|"),
  "guy",
);
const CONTROL_FLAG = /^(required|requisite|sufficient|optional)$/i;
const escapes: Readonly<Record<string, string>> = {
  a: "\x07",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
};

/** Returns the class of Kafka's login module for a SASL mechanism, if Naru supports it. */
export function loginModuleOf(mechanism: string): string | undefined {
  if (mechanism === "PLAIN") return `${PACKAGE}.plain.PlainLoginModule`;
  if (mechanism.startsWith("SCRAM-")) return `${PACKAGE}.scram.ScramLoginModule`;
  return mechanism === "OAUTHBEARER" ? `${PACKAGE}.oauthbearer.OAuthBearerLoginModule` : undefined;
}

/** Returns a module as a value of `sasl.jaas.config`. */
export function formatLoginModule({ className, options }: LoginModule): string {
  const pairs = Array.from(options, ([name, value]) => {
    return `${/^[a-z][\w.-]*$/i.test(name) ? name : quote(name)}=${quote(value)}`;
  });
  return `${[className, "required", ...pairs].join(" ")};`;
}

/** Parses a JAAS file. Throws an error that names the line of a syntax error. */
export function parseJaasFile(text: string): JaasSections {
  const tokens = tokensOf(text).reverse();
  let line = 1;
  const expectToken = (kind: Token["kind"], expected: string): string => {
    const token = tokens.pop();
    line = token?.line ?? line;
    if (token?.kind === kind) return token.text;
    const hint =
      token?.kind === "invalid"
        ? " Put values in straight quotes, and start comments with //."
        : "";
    throw new Error(`line ${line}: expected ${expected}.${hint}`);
  };
  const parseModule = (): LoginModule => {
    const className = expectToken("text", "the class of a login module, or '}'");
    if (!CONTROL_FLAG.test(expectToken("text", "the control flag 'required'")))
      throw new Error(`line ${line}: expected the control flag 'required'.`);
    const options = new Map<string, string>();
    while (tokens.at(-1)?.kind === "text") {
      const name = expectToken("text", "an option");
      expectToken("=", "'=' after the name of an option");
      options.set(name, expectToken("text", "the value of an option"));
    }
    expectToken(";", "another option, or ';' after the last option");
    return { className, options };
  };

  const sections = new Map<string, LoginModule[]>();
  while (tokens.length > 0) {
    const name = expectToken("text", "the name of a section, such as KafkaServer");
    if (sections.has(name)) throw new Error(`line ${line}: the section is defined twice.`);
    expectToken("{", "'{' after the name of a section");
    const modules: LoginModule[] = [];
    while (tokens.at(-1)?.kind !== "}") modules.push(parseModule());
    expectToken("}", "'}'");
    expectToken(";", "';' after '}'");
    sections.set(name, modules);
  }
  return sections;
}

function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  let line = 1;
  for (const [, skipped, symbol, double, single, word] of text.matchAll(TOKEN)) {
    const value =
      word ?? (double ?? single)?.replaceAll(/\\([0-3][0-7]{2}|[0-7]{1,2}|.)/gs, decodeEscape);
    if (skipped !== undefined) line += skipped.match(/\r\n?|\n/g)?.length ?? 0;
    else if (value !== undefined) tokens.push({ kind: "text", text: value, line });
    else if (symbol !== undefined) tokens.push({ kind: symbol as Token["kind"], text: "", line });
    else return [...tokens, { kind: "invalid", text: "", line }];
  }
  return tokens;
}

function decodeEscape(_: string, escape: string): string {
  if (/^[0-7]/.test(escape)) return String.fromCodePoint(Number.parseInt(escape, 8));
  return escapes[escape] ?? escape;
}

function quote(text: string): string {
  return `"${text.replaceAll(/["\\]/g, "\\$&").replaceAll("\n", "\\n").replaceAll("\r", "\\r")}"`;
}
