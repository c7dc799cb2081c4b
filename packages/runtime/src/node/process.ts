/** Returns an environment variable. An empty one counts as unset. */
export function environmentVariable(name: string): string | undefined {
  return process.env[name] || undefined;
}

/** Emits a process warning, for code that has no logger. */
export function emitWarning(message: string, code: string): void {
  process.emitWarning(message, { code });
}
