/** The login module of a `sasl.jaas.config`: `CLASS FLAG name="value" ... ;`. */
export interface LoginModule {
  /** The fully qualified Java class name. */
  readonly className: string;
  readonly options: ReadonlyMap<string, string>;
}

const MODULE = /^\s*([\w.$]+)\s+(?:required|requisite|sufficient|optional)\b\s*/i;
const OPTION = new RegExp(
  String.raw`([\w.$-]+|"(?:[^"\\]|\\.)*")\s*=\s*` +
    String.raw`(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([^\s;"'\u2018-\u201F\xAB\xBB]+))\s*`,
  "gsy",
);
const controlEscapes: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t" };

/** Common mistakes before the options, and after the last valid option. The first match wins. */
const moduleDiagnostics: readonly (readonly [RegExp, string])[] = [
  [/^\s*$/, "the value is not set"],
  [/^\s*["']/, "the whole value is in quotes. Remove them"],
  [/^\s*\w+\s*\{/, "the value is a section of a JAAS file. Use only the text between the braces"],
  [/^\s*[\w$]+\.[\w.$]+(?:\s|;|$)/, "the control flag 'required' is missing after the class name"],
  [/^/, "the value does not start with the class of a login module"],
];
const optionDiagnostics: readonly (readonly [RegExp, string])[] = [
  [
    /^$/,
    "the final semicolon is missing. To continue a line, end it with a backslash and no space after it",
  ],
  [/^;/, "there is text after the semicolon. Only one login module is allowed, and no comment"],
  [
    /^(?:[\w.$-]+\s*=\s*)?[\u2018-\u201F\xAB\xBB]/,
    "a value is in typographic quotes. Use straight quotes",
  ],
  [/^[\w.$-]+\s*=\s*["']/, "a value has no closing quote"],
  [/^[\w.$-]+\s*=/, "an option has no value"],
  [/^,/, "options are separated by a comma. Use spaces"],
  [/^\\/, "there is a stray backslash. Remove any spaces after a backslash that continues a line"],
  [/^/, 'an option is not written as name="value". Quote values, and escape quotes inside them'],
];

/** Parses one login module. A `problem` never quotes the text, because it contains secrets. */
export function readJaasConfig(text: string): LoginModule | { readonly problem: string } {
  const [header = "", className] = MODULE.exec(text) ?? [];
  if (className === undefined) return diagnose(text, moduleDiagnostics);
  const options = new Map<string, string>();
  let end = header.length;
  for (const [option, name = "", ...values] of text.slice(end).matchAll(OPTION)) {
    const [double, single, bare = ""] = values;
    const quoted = double ?? single;
    // A name with special characters is quoted, as in "user_ann@example.com".
    const key = name.startsWith('"') ? unescape(name.slice(1, -1)) : name;
    options.set(key, quoted === undefined ? bare : unescape(quoted));
    end += option.length;
  }
  const rest = text.slice(end);
  return /^;\s*$/.test(rest) ? { className, options } : diagnose(rest, optionDiagnostics);
}

/** Parses one login module. Returns undefined if the text is malformed. */
export function parseJaasConfig(text: string): LoginModule | undefined {
  const module = readJaasConfig(text);
  return "problem" in module ? undefined : module;
}

function diagnose(text: string, rules: typeof moduleDiagnostics): { readonly problem: string } {
  return { problem: rules.find(([pattern]) => pattern.test(text))![1] };
}

function unescape(text: string): string {
  return text.replace(/\\(.)/gs, (_, letter: string) => controlEscapes[letter] ?? letter);
}
