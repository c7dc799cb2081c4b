import { ConfigError } from "@naru/config";
import { messageOf } from "@naru/runtime";
import type { Environment, ImageContext } from "./image-context.ts";

const BITNAMI_VARIABLE = new RegExp(
  "^KAFKA_(CLIENT_(USERS|PASSWORDS)|((INTER_)?BROKER|CONTROLLER)_(USER|PASSWORD)|" +
    "CERTIFICATE_PASSWORD|TLS_(TYPE|TRUSTSTORE_FILE|(\\w+_)?CLIENT_AUTH))(_FILE)?$",
);

/** Whether Bitnami's scripts interpret a variable that does not name a configuration key. */
export function isBitnamiVariable(name: string): boolean {
  return BITNAMI_VARIABLE.test(name);
}

/** Returns the paths at which Bitnami's image finds a mounted file. Other images have none. */
export function bitnamiConfigPaths(file: string, environment: Environment): string[] {
  const names = Object.keys(environment);
  if (!names.some((name) => name.startsWith("KAFKA_CFG_") || isBitnamiVariable(name))) return [];
  return [`/bitnami/kafka/config/${file}`, `/opt/bitnami/kafka/config/${file}`];
}

/** The values of Bitnami's variables, without its defaults. Tracks which ones were applied. */
export class BitnamiVariables {
  readonly #values: ReadonlyMap<string, string>;
  readonly #applied = new Set<string>();

  private constructor(values: ReadonlyMap<string, string>) {
    this.#values = values;
  }

  /** Reads the variables. `NAME_FILE` is the path of a file that replaces the value of `NAME`. */
  static async read({ environment, readText }: ImageContext): Promise<BitnamiVariables> {
    const values = new Map<string, string>();
    for (const source of Object.keys(environment).filter(isBitnamiVariable).sort()) {
      const [value = "", name] = [environment[source], source.replace(/_FILE$/, "")];
      if (value === "") continue;
      if (name === source || !isBitnamiVariable(name)) values.set(source, value);
      else values.set(name, await readSecret({ source, path: value }, readText));
    }
    return new BitnamiVariables(values);
  }

  get(name: string): string | undefined {
    return this.#values.get(name);
  }

  markApplied(...names: readonly string[]): void {
    for (const name of names) this.#applied.add(name);
  }

  get unappliedNames(): string[] {
    return [...this.#values.keys()].filter((name) => !this.#applied.has(name));
  }
}

async function readSecret(
  { source, path }: { readonly source: string; readonly path: string },
  readText: ImageContext["readText"],
): Promise<string> {
  try {
    const text = (await readText(path)).replace(/[\r\n]+$/, "");
    if (text === "") throw new Error("the file is empty.");
    return text;
  } catch (cause) {
    const problem = `Expected the path of a file with the value: ${messageOf(cause)}`;
    throw new ConfigError([{ key: source, source, problem }], { cause });
  }
}
