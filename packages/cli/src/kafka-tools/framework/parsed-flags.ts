import type { Flag } from "./flag.ts";

/** A usage error. `showsUsage` controls whether the help is printed after the message. */
export class UsageError extends Error {
  readonly showsUsage: boolean;

  constructor(message: string, options: { showsUsage: boolean }) {
    super(message);
    this.showsUsage = options.showsUsage;
  }
}

/** The parsed flags. As in Kafka's tools, a value is converted only when it is read. */
export class ParsedFlags<Name extends string> {
  readonly #values = new Map<string, string[]>();
  readonly #order: string[] = [];

  /** Parses `--flag value` and `--flag=value`, also with one dash. Ignores other arguments. */
  constructor(flags: Readonly<Record<Name, Flag>>, args: readonly string[]) {
    const table: Readonly<Record<string, Flag>> = flags;
    const queue = [...args];
    for (let arg = queue.shift(); arg !== undefined && arg !== "--"; arg = queue.shift()) {
      if (!/^--?[^-]/.test(arg)) continue;
      const [name = "", ...rest] = arg.replace(/^--?/, "").split("=");
      const flag = Object.hasOwn(table, name) ? table[name] : undefined;
      if (flag === undefined) {
        throw new UsageError(`${name} is not a recognized option`, { showsUsage: false });
      }
      this.#order.push(name);
      const values = this.#values.get(name) ?? [];
      this.#values.set(name, values);
      const value = flag.value === undefined ? undefined : valueOf({ name, flag }, rest, queue);
      if (value !== undefined) values.push(value);
    }
  }

  has(name: Name): boolean {
    return this.#values.has(name);
  }

  /** The flag names in command-line order, including repetitions. */
  get order(): readonly string[] {
    return this.#order;
  }

  all(name: Name): readonly string[] {
    return this.#values.get(name) ?? [];
  }

  text(name: Name): string | undefined {
    const values = this.all(name);
    if (values.length > 1) {
      throw new Error(`Found multiple arguments for option ${name}, but you asked for only one`);
    }
    return values[0];
  }

  integer(name: Name, max = INT32_MAX): number | undefined {
    const text = this.text(name);
    if (text === undefined) return undefined;
    if (!/^[+-]?\d+$/.test(text) || Math.abs(Number(text)) > max) {
      throw new Error(`Cannot parse argument '${text}' of option ${name}`);
    }
    return Number(text);
  }
}

const INT32_MAX = 2_147_483_647;

/** Takes a flag's value from the next argument. Returns undefined for an omitted optional value. */
function valueOf(
  { name, flag }: { readonly name: string; readonly flag: Flag },
  afterEquals: readonly string[],
  queue: string[],
): string | undefined {
  const isOptional = flag.isOptional === true;
  if (afterEquals.length === 0 && isOptional && (queue[0] ?? "-").startsWith("-")) return undefined;
  const value = afterEquals.length > 0 ? afterEquals.join("=") : queue.shift();
  if (value !== undefined && value !== "") return value;
  throw new UsageError(`Option ${name} requires an argument`, { showsUsage: false });
}
