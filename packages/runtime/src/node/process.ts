import { homedir, tmpdir } from "node:os";

/** Returns an environment variable. An empty one counts as unset. */
export function environmentVariable(name: string): string | undefined {
  return process.env[name] || undefined;
}

/** Returns the codes in NARU_DISABLE_WARNINGS. */
export function disabledWarnings(): string[] {
  try {
    return environmentVariable("NARU_DISABLE_WARNINGS")?.split(/[\s,]+/) ?? [];
  } catch {
    // Deno throws without --allow-env.
    return [];
  }
}

/** Emits a process warning, for code that has no logger. */
export function emitWarning(message: string, code: string): void {
  process.emitWarning(message, { code });
}

/** Returns the value that a JVM on this machine has for `user.home` or `java.io.tmpdir`. */
export function javaSystemProperty(name: string): string | undefined {
  if (name === "user.home") return homedir();
  return name === "java.io.tmpdir" ? tmpdir() : undefined;
}
