import type { Io } from "./io.ts";
import type { Services } from "./services.ts";

/** The definition of an option. Parsing, help and the reference page are derived from it. */
export interface OptionDeclaration {
  /** The name without leading dashes, such as `bootstrap-server`. */
  readonly name: string;
  readonly kind: "text" | "integer" | "switch" | "list";
  /** The value's placeholder in the help, such as `HOST:PORT`. */
  readonly value?: string;
  readonly default?: string | number;
  readonly choices?: readonly string[];
  /** An environment variable that supplies the value if the option is omitted. */
  readonly variable?: string;
  readonly doc: string;
}

/** The definition of a positional argument. */
export interface ArgumentDeclaration {
  readonly name: string;
  /** Whether the argument is variadic. It needs at least one value unless it is optional. */
  readonly isRest?: boolean;
  readonly isOptional?: boolean;
  readonly doc: string;
}

/** An example command line and its description. */
export interface Example {
  readonly line: string;
  readonly doc: string;
}

export interface CommandDeclaration {
  /** The command name, such as `topic create`. */
  readonly name: string;
  readonly summary: string;
  /** Additional help text, shown after the summary. */
  readonly details?: string;
  readonly arguments: readonly ArgumentDeclaration[];
  readonly options: readonly OptionDeclaration[];
  readonly examples: readonly Example[];
  /**
   * Passes unknown flags and extra arguments to the command as `unknownArguments`, so that it can
   * report all errors at once.
   */
  readonly takesUnknownArguments?: true;
}

type CamelCase<Name extends string> = Name extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest>>}`
  : Name;

type ValueOf<Option extends OptionDeclaration> = Option["kind"] extends "switch"
  ? boolean
  : Option["kind"] extends "list"
    ? readonly string[]
    : Option["kind"] extends "integer"
      ? Option extends { readonly default: number }
        ? number
        : number | undefined
      : | (Option extends { readonly choices: readonly (infer Choice)[] } ? Choice : string)
        | (Option extends { readonly default: string } ? never : undefined);

/** The parsed options of a command, with camel-case keys, and its positional arguments. */
export type OptionsOf<Declaration extends CommandDeclaration> = {
  readonly [Option in Declaration["options"][number] as CamelCase<Option["name"]>]: ValueOf<Option>;
} & {
  readonly [Argument in Declaration["arguments"][number] as Argument["name"]]: Argument extends {
    readonly isRest: true;
  }
    ? readonly string[]
    : string;
} & (Declaration["takesUnknownArguments"] extends true
    ? { readonly unknownArguments: readonly string[] }
    : unknown);

/** The implementation of a command. Resolves to the exit code. */
export type Run<Options> = (options: Options, services: Services, io: Io) => Promise<number>;

/** A command declaration and the lazy loader of its implementation. */
export interface Command {
  readonly declaration: CommandDeclaration;
  load(): Promise<Run<Readonly<Record<string, unknown>>>>;
}

/** Pairs a declaration with its implementation, and type-checks the options against it. */
export function command<const Declaration extends CommandDeclaration>(
  declaration: Declaration,
  load: () => Promise<Run<OptionsOf<Declaration>>>,
): Command {
  return { declaration, load: load as unknown as Command["load"] };
}

/** The connection options of every command that connects to a cluster. */
export const clusterOptions = [
  {
    name: "bootstrap-server",
    kind: "text",
    value: "HOST:PORT",
    doc: "Comma-separated broker addresses. Default: bootstrap.servers from --command-config, or localhost:9092.",
  },
  {
    name: "command-config",
    kind: "text",
    value: "FILE",
    variable: "NARU_COMMAND_CONFIG",
    doc: "Java client properties file, typically with TLS and SASL settings. Default: $NARU_COMMAND_CONFIG.",
  },
] as const satisfies readonly OptionDeclaration[];

export const json = {
  name: "json",
  kind: "switch",
  doc: "Print JSON instead of a table.",
} as const satisfies OptionDeclaration;
