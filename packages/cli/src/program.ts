import { Command as Program, InvalidArgumentError, Option } from "commander";
import type {
  ArgumentDeclaration,
  Command,
  CommandDeclaration,
  OptionDeclaration,
} from "./command.ts";
import { version } from "./version.ts";

/** A command and its parsed options. */
export interface Invocation {
  readonly command: Command;
  readonly options: Readonly<Record<string, unknown>>;
}

/** The result of parsing: a command to run, or an exit code after help or a usage error. */
export type ParseResult = Invocation | number;

export interface Outputs {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
}

const HELP_FOOTER = `
Run 'naru COMMAND --help' for the options and examples of a command.
Apache Kafka's tools run with the same flags, as in 'naru kafka-topics --help'.`;

/** Parses the arguments of `naru`. Prints the help, the version and usage errors itself. */
export function parseArguments(
  args: readonly string[],
  commands: readonly Command[],
  outputs: Outputs,
): ParseResult {
  let parsed: ParseResult = 0;
  const program = new Program("naru")
    .description("Kafka for TypeScript: a broker and its tools.")
    .version(`naru ${version}`, "-V, --version", "Print the version.")
    .helpOption("-h, --help", "Print this help.")
    .helpCommand(false)
    .showSuggestionAfterError()
    .addHelpText("after", HELP_FOOTER);

  const groups = new Map<string, Program>();
  // Register only the matching commands. Registering all would add 5% to broker startup.
  const matching = commands.filter(({ declaration }) => declaration.name.split(" ")[0] === args[0]);
  for (const command of matching.length > 0 ? matching : commands) {
    const sub = subProgram(command, program, groups);
    sub.action((...callArgs: unknown[]) => {
      const { declaration } = command;
      const options = optionsFrom(declaration, callArgs, sub.opts());
      if (declaration.takesUnknownArguments) {
        options["unknownArguments"] = sub.args.filter(
          (arg, index) =>
            index >= declaration.arguments.length || (arg.startsWith("-") && !args.includes("--")),
        );
      }
      parsed = { command, options };
    });
  }

  for (const each of [program, ...groups.values(), ...program.commands])
    redirectOutput(each, outputs);
  for (const group of groups.values())
    for (const each of group.commands) redirectOutput(each, outputs);

  try {
    program.parse([...args], { from: "user" });
  } catch (error) {
    return exitCodeOf(error);
  }
  return parsed;
}

function subProgram(
  { declaration }: Command,
  program: Program,
  groups: Map<string, Program>,
): Program {
  const [first = "", second] = declaration.name.split(" ");
  const parent = second === undefined ? program : groupOf(first, program, groups);
  const sub = parent.command(second ?? first).summary(declaration.summary);
  const { details } = declaration;
  sub.description(
    details === undefined ? declaration.summary : `${declaration.summary} ${details}`,
  );
  sub.helpOption("-h, --help", "Print this help.");

  for (const argument of declaration.arguments) {
    sub.argument(argumentText(argument), argument.doc);
  }
  for (const option of declaration.options) sub.addOption(optionOf(option));
  if (declaration.takesUnknownArguments) sub.allowUnknownOption().allowExcessArguments();

  sub.addHelpText("after", examplesText(declaration.examples));
  return sub;
}

/** Formats an argument for the usage line: `<name>`, `<name...>`, or `[name]` if optional. */
export function argumentText({ name, isRest, isOptional }: ArgumentDeclaration): string {
  const placeholder = isRest === true ? `${name}...` : name;
  return isOptional === true ? `[${placeholder}]` : `<${placeholder}>`;
}

function groupOf(name: string, program: Program, groups: Map<string, Program>): Program {
  let group = groups.get(name);
  if (group === undefined) {
    group = program
      .command(name)
      .description(groupSummaries[name] ?? name)
      .helpCommand(false);
    group.helpOption("-h, --help", "Print this help.");
    groups.set(name, group);
  }
  return group;
}

const groupSummaries: Readonly<Record<string, string>> = {
  topic: "Create, list, describe, alter and delete topics.",
  group: "Inspect and delete consumer groups; reset offsets.",
  schema: "List, print, register, check and delete schemas.",
  user: "Manage SCRAM users and their quotas.",
  acl: "Add, remove, check and list ACLs.",
  transaction: "Inspect and abort transactions; find hanging ones.",
  streams: "Describe a topology or reset a streams application.",
  lab: "Benchmark configurations; size topics and heaps.",
  dlt: "List, show, redrive and discard dead-letter records.",
  broker: "List, drain and remove brokers.",
  quorum: "Run and manage a quorum of Apache Kafka controllers.",
  feature: "Describe, upgrade and downgrade feature levels.",
};

function optionOf({ name, kind, value, choices, doc, ...rest }: OptionDeclaration): Option {
  const flags = kind === "switch" ? `--${name}` : `--${name} <${value ?? "VALUE"}>`;
  const option = new Option(flags, doc);
  // Treat `--no-history` as a separate switch, not as the negation of `--history`.
  option.negate = false;
  if (choices !== undefined) option.choices([...choices]);
  if (rest.default !== undefined) option.default(rest.default);
  if (rest.variable !== undefined && (process.env[rest.variable] ?? "") !== "")
    option.env(rest.variable);
  if (kind === "integer") option.argParser(integer);
  if (kind === "list") {
    option.argParser((arg: string, previous?: readonly string[]) => [...(previous ?? []), arg]);
  }
  return option;
}

function integer(arg: string): number {
  const number = Number(arg);
  if (arg.trim() === "" || !Number.isSafeInteger(number)) {
    throw new InvalidArgumentError("Expected a whole number.");
  }
  return number;
}

/** Returns option and argument values by name. Omitted switches are false, and lists empty. */
function optionsFrom(
  declaration: CommandDeclaration,
  args: readonly unknown[],
  options: Readonly<Record<string, unknown>>,
): Record<string, unknown> {
  const values: Record<string, unknown> = {};
  for (const option of declaration.options) {
    const name = optionOf(option).attributeName();
    values[name] = options[name] ?? omittedValues[option.kind];
  }
  for (const [index, { name }] of declaration.arguments.entries()) values[name] = args[index];
  return values;
}

const omittedValues = { switch: false, list: [], text: undefined, integer: undefined } as const;

function redirectOutput(program: Program, { out, err }: Outputs): void {
  program.exitOverride().configureOutput({ writeOut: out, writeErr: err });
}

function exitCodeOf(error: unknown): number {
  // Commander throws after printing the help (exit code 0) or a usage error (exit code 1).
  if (error instanceof Error && "exitCode" in error && typeof error.exitCode === "number") {
    return error.exitCode;
  }
  throw error;
}

function examplesText(examples: CommandDeclaration["examples"]): string {
  const blocks = examples.map(({ line, doc }) => `  # ${doc}\n  ${line}`);
  return `\nExamples:\n${blocks.join("\n\n")}`;
}
