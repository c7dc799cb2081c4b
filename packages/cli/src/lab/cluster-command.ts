import type { Services } from "../services.ts";
import { shellLine } from "../shell.ts";

/** The connection flags of a command. */
export interface ConnectionFlags {
  readonly bootstrapServer: string | undefined;
  readonly commandConfig: string | undefined;
}

/** Returns the arguments that connect another command to the same cluster. They hold no secret. */
export function connectionArgs({ bootstrapServer, commandConfig }: ConnectionFlags): string[] {
  return [
    ...(bootstrapServer === undefined ? [] : ["--bootstrap-server", bootstrapServer]),
    ...(commandConfig === undefined ? [] : ["--command-config", commandConfig]),
  ];
}

/** Formats a `naru` command that connects to the same cluster. */
export function clusterCommand(
  args: readonly string[],
  flags: ConnectionFlags,
  { commandName }: Services,
): string {
  return `${commandName} ${shellLine([...args, ...connectionArgs(flags)])}`;
}
