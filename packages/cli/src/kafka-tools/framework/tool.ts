// Code shared by the kafka-* tools: running, usage errors and exit codes.
import type { KafkaOptions } from "@naru/client";
import { failureText } from "../../failure.ts";
import type { Io } from "../../io.ts";
import { readCommandConfig, type Services } from "../../services.ts";
import type { Flag } from "./flag.ts";
import { ParsedFlags, UsageError } from "./parsed-flags.ts";
import { usage } from "./usage.ts";

/** The Apache Kafka release whose tools these match. */
export const KAFKA_VERSION = "4.3.1";

/** The description and flags of a tool. */
interface Tool<Name extends string> {
  readonly flags: Readonly<Record<Name | "help" | "version", Flag>>;
  /** The description above the help. */
  readonly description: string;
  /** The description printed when there are no arguments. A tool without it runs instead. */
  readonly descriptionWithoutArguments?: string;
}

/**
 * Runs a tool, or prints its help or version. As in Kafka, a usage error is printed on standard
 * error, followed by the help.
 */
export async function runTool<Name extends string>(
  { flags, description, descriptionWithoutArguments }: Tool<Name>,
  { args, io }: { readonly args: readonly string[]; readonly io: Io },
  run: (options: ParsedFlags<Name | "help" | "version">) => Promise<number>,
): Promise<number> {
  try {
    const options = new ParsedFlags(flags, args);
    if (args.length === 0 && descriptionWithoutArguments !== undefined)
      throw usageError(descriptionWithoutArguments);
    if (options.has("help")) throw usageError(description);
    if (options.has("version")) {
      io.out(KAFKA_VERSION);
      return 0;
    }

    return await run(options);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    io.err(error.message);
    if (error.showsUsage) for (const line of usage(flags)) io.err(line);
    return 1;
  }
}

/** Returns a usage error that is followed by the help. */
export function usageError(message: string): UsageError {
  return new UsageError(message, { showsUsage: true });
}

/** Returns the path given by the flag, or else the value of NARU_COMMAND_CONFIG. */
export function clientConfigFile(flagValue: string | undefined): string | undefined {
  return flagValue ?? (process.env["NARU_COMMAND_CONFIG"] || undefined);
}

/** Reads client settings from the file named by --command-config or NARU_COMMAND_CONFIG. */
export async function readClientSettings(
  flagValue: string | undefined,
  { services, io }: { readonly services: Services; readonly io: Pick<Io, "err"> },
): Promise<KafkaOptions> {
  const file = clientConfigFile(flagValue);
  try {
    const { settings, notes } = await readCommandConfig(file, services);
    for (const note of notes) io.err(note);
    return settings;
  } catch (error) {
    const isMissing = error instanceof Error && "code" in error && error.code === "ENOENT";
    const message = isMissing && file !== undefined ? file : toolErrorText(error);
    throw new UsageError(message, { showsUsage: false });
  }
}

/** Prints the error and returns 1 if `run` fails. Kafka's tools print a stack trace instead. */
export async function reportFailures(
  io: Pick<Io, "err">,
  run: () => Promise<number>,
): Promise<number> {
  try {
    return await run();
  } catch (error) {
    if (error instanceof UsageError) throw error;
    io.err(toolErrorText(error));
    return 1;
  }
}

/** Returns the shell's exit code for the signal that stopped the tool, or 0. */
export function signalExitCode({ stop }: Services): number {
  if (!stop.aborted) return 0;
  return stop.reason === "SIGTERM" ? 143 : 130;
}

/** Returns a failure's message without the command name. */
export function toolErrorText(error: unknown): string {
  return failureText(error).replace(/^naru: /, "");
}
