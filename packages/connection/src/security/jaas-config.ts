/** The login module of a `sasl.jaas.config`: `CLASS FLAG name="value" ... ;`. */
export interface LoginModule {
  /** Its Java class, with the package. */
  readonly className: string;
  readonly options: ReadonlyMap<string, string>;
}

const MODULE = /^\s*([\w.$]+)\s+(?:required|requisite|sufficient|optional)\b\s*/i;
const OPTION =
  /([\w.$-]+|"[^"]*")\s*=\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([^\s;"']+))\s*/gsy;
const controlEscapes: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t" };

/** Reads one module; undefined when the text is not of that form. */
export function parseJaasConfig(text: string): LoginModule | undefined {
  const [begin = "", className] = MODULE.exec(text) ?? [];
  if (className === undefined) return undefined;
  const options = new Map<string, string>();
  let end = begin.length;
  for (const [option, name = "", ...values] of text.slice(end).matchAll(OPTION)) {
    const [double, single, bare = ""] = values;
    const quoted = double ?? single;
    // A name with other signs stands in quotes: "user_ann@example.com".
    const key = name.startsWith('"') ? unescape(name.slice(1, -1)) : name;
    options.set(key, quoted === undefined ? bare : unescape(quoted));
    end += option.length;
  }
  return /^;\s*$/.test(text.slice(end)) ? { className, options } : undefined;
}

function unescape(text: string): string {
  return text.replace(/\\(.)/gs, (_, letter: string) => controlEscapes[letter] ?? letter);
}
