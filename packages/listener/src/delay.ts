/** Throws a RangeError unless `delayMs` is a valid delay. */
export function checkDelay(delayMs: number, name: string): void {
  if (Number.isFinite(delayMs) && delayMs >= 0) return;

  const value = typeof delayMs === "string" ? JSON.stringify(delayMs) : String(delayMs);
  throw new RangeError(
    `${name} must be a finite number of milliseconds, 0 or more, but is ${value}.`,
  );
}
