import type { Io } from "./io.ts";
import { lines } from "./produce/lines.ts";

/** Prompts for confirmation. This closes standard input, so a command can prompt only once. */
export async function isConfirmed(question: string, io: Io): Promise<boolean> {
  io.err(`${question} Type yes to confirm.`);
  for await (const [first] of lines(io.input)) {
    const reply = Buffer.from(first ?? []).toString();
    return reply.trim().toLowerCase() === "yes";
  }
  return false;
}
