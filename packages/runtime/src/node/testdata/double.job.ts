/** A job for the worker tests. */
export function double(value: number): number {
  return value * 2;
}

/** Returns the first byte of a transferred buffer. */
export function firstByte(bytes: Uint8Array): number {
  return bytes[0]!;
}

export function fail(): never {
  throw new RangeError("the job's own error");
}

export function endThread(): never {
  process.exit(3);
}

/** Waits for the abort, and resolves to its reason. */
export function waitForAbort(_input: number, { signal }: { signal: AbortSignal }): Promise<string> {
  return new Promise((resolve) => {
    // The abort can arrive while the thread imports this module.
    if (signal.aborted) resolve(String(signal.reason));
    signal.addEventListener("abort", () => resolve(String(signal.reason)), { once: true });
  });
}

export function neverEnd(): never {
  for (;;);
}
