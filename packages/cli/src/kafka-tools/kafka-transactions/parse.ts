import {
  globalFlags,
  subcommands,
  type SubcommandName,
  type TransactionsFlag,
} from "./subcommands.ts";

type Values = ReadonlyMap<string, string | number>;

/** The parsed command line. An error includes the usage of the parser that found it. */
export type Invocation =
  | { readonly kind: "run"; readonly name: SubcommandName; readonly values: ToolOptions }
  | { readonly kind: "help"; readonly lines: readonly string[] }
  | { readonly kind: "version" }
  | { readonly kind: "wrong"; readonly usage: string; readonly message: string };

/** The parsed flag values, including global flags. */
export class ToolOptions {
  readonly #values: Values;

  constructor(values: Values) {
    this.#values = values;
  }

  text(name: string): string | undefined {
    const value = this.#values.get(name);
    return value === undefined ? undefined : String(value);
  }

  number(name: string): number | undefined {
    const value = this.#values.get(name);
    return typeof value === "number" ? value : undefined;
  }
}

const PROGRAM = "kafka-transactions.sh";
const ROOT_USAGE = `${PROGRAM} [-h] [-v] [--command-config FILE] --bootstrap-server host:port COMMAND ...`;

/** Parses `[global flags] COMMAND [command flags]`, as Kafka's tool does. */
export function parse(args: readonly string[]): Invocation {
  const queue = [...args];
  const values = new Map<string, string | number>();
  const globalResult = takeFlags(queue, globalFlags, values);
  if (globalResult === "help") return { kind: "help", lines: rootHelp() };
  if (globalResult === "version") return { kind: "version" };
  if (globalResult !== undefined) return usageError(ROOT_USAGE, globalResult);
  const name = queue.shift();
  if (name === undefined) return usageError(ROOT_USAGE, "too few arguments");
  if (!isSubcommand(name)) {
    const names = Object.keys(subcommands).map((each) => `'${each}'`);
    return usageError(ROOT_USAGE, `invalid choice: '${name}' (choose from ${names.join(", ")})`);
  }
  return parseSubcommand(name, queue, values);
}

function parseSubcommand(
  name: SubcommandName,
  queue: string[],
  values: Map<string, string | number>,
): Invocation {
  const { flags } = subcommands[name];
  const subcommandResult = takeFlags(queue, flags, values);
  if (subcommandResult === "help") return { kind: "help", lines: subcommandHelp(name) };

  const usage = subcommandUsage(name);
  if (subcommandResult !== undefined && subcommandResult !== "version")
    return usageError(usage, subcommandResult);
  if (queue.length > 0 || subcommandResult === "version") {
    return usageError(usage, `unrecognized arguments: '${queue.join(" ")}'`);
  }

  for (const [flagTable, usageText] of [
    [flags, usage],
    [globalFlags, ROOT_USAGE],
  ] as const) {
    const missing = Object.entries<TransactionsFlag>(flagTable).find(
      ([flag, { isRequired }]) => isRequired === true && !values.has(flag),
    );
    if (missing !== undefined) return usageError(usageText, `argument --${missing[0]} is required`);
  }
  return { kind: "run", name, values: new ToolOptions(values) };
}

/** Consumes leading flags. Returns a string for an error, or for a help or version request. */
function takeFlags(
  queue: string[],
  flags: Readonly<Record<string, TransactionsFlag>>,
  values: Map<string, string | number>,
): string | undefined {
  for (let arg = queue[0]; arg?.startsWith("-") === true; arg = queue[0]) {
    const infoFlag = Object.hasOwn(infoFlags, arg) ? infoFlags[arg] : undefined;
    if (infoFlag !== undefined) return infoFlag;
    const [, name = "", inline] = /^--([^=]+)(?:=(.*))?$/s.exec(arg) ?? [];
    const flag = Object.hasOwn(flags, name) ? flags[name] : undefined;
    if (flag === undefined) return `unrecognized arguments: '${arg}'`;
    queue.shift();
    const value = readValue(flag, inline ?? queue.shift());
    if (value instanceof Error) return `argument --${name}: ${value.message}`;
    values.set(name, value);
  }
  return undefined;
}

const infoFlags: Readonly<Record<string, "help" | "version">> = {
  "-h": "help",
  "--help": "help",
  "-v": "version",
  "--version": "version",
};

function readValue({ kind }: TransactionsFlag, text: string | undefined): string | number | Error {
  if (text === undefined) return new Error("expected one argument");
  if (kind === "text") return text;
  const isNumber = /^[+-]?\d+$/.test(text) && Math.abs(Number(text)) <= maxValues[kind];
  if (isNumber) return Number(text);
  return new Error(`could not convert '${text}' to ${kind} (For input string: "${text}")`);
}

const maxValues = { Short: 32_767, Integer: 2_147_483_647, Long: Number.MAX_SAFE_INTEGER } as const;

function isSubcommand(name: string): name is SubcommandName {
  return Object.hasOwn(subcommands, name);
}

function usageError(usage: string, message: string): Invocation {
  return { kind: "wrong", usage: `usage: ${usage}`, message: `${PROGRAM}: error: ${message}` };
}

function rootHelp(): string[] {
  return [
    `usage: ${ROOT_USAGE}`,
    "",
    "This tool shows the state of transactional producers, and finds and ends transactions that hang.",
    "",
    ...flagLines(globalFlags),
    "",
    "commands:",
    ...Object.entries(subcommands).map(([name, { doc }]) => `  ${name.padEnd(WIDTH)} ${doc}`),
  ];
}

function subcommandUsage(name: SubcommandName): string {
  const flags = Object.entries<TransactionsFlag>(subcommands[name].flags).map(
    ([flag, { isRequired }]) => {
      const flagUsage = `--${flag} ${flag.toUpperCase().replaceAll("-", "_")}`;
      return isRequired === true ? flagUsage : `[${flagUsage}]`;
    },
  );
  return `${PROGRAM} --bootstrap-server host:port ${name} [-h] ${flags.join(" ")}`;
}

function subcommandHelp(name: SubcommandName): string[] {
  const { doc, flags } = subcommands[name];
  return [`usage: ${subcommandUsage(name)}`, "", doc, "", ...flagLines(flags)];
}

const WIDTH = 28;

function flagLines(flags: Readonly<Record<string, TransactionsFlag>>): string[] {
  return Object.entries(flags).map(([name, { doc }]) => `  ${`--${name}`.padEnd(WIDTH)} ${doc}`);
}
