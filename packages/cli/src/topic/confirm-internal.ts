import { INTERNAL_TOPICS } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { isConfirmed } from "../is-confirmed.ts";

/** Returns whether a destructive change may proceed. An internal topic needs a confirmation. */
export async function confirmIfInternal(
  { names, yes }: { readonly names: readonly string[]; readonly yes: boolean },
  question: string,
  io: Io,
): Promise<boolean> {
  const internalNames = names.filter((name) => INTERNAL_TOPICS.has(name));
  if (yes || internalNames.length === 0) return true;

  for (const name of internalNames)
    io.err(`${name} is an internal topic, which stores ${INTERNAL_TOPICS.get(name)}.`);
  if (io.isInteractive) return isConfirmed(question, io);

  io.err("--yes is required when there is no terminal to confirm in.");
  return false;
}
