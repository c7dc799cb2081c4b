/** Under npm, one Ctrl-C arrives twice: from the terminal, and forwarded by npm. */
const REPEAT_WINDOW_MS = 500;

/** The first signal requests a graceful stop, and the second exits immediately. */
const stop = new AbortController();
let isInRepeatWindow = false;
for (const signal of ["SIGINT", "SIGTERM"] as const) {
  process.on(signal, () => {
    if (isInRepeatWindow) return;
    if (stop.signal.aborted) exitOnSignal(signal);

    isInRepeatWindow = true;
    // oxlint-disable-next-line no-restricted-globals -- no Runtime is loaded yet
    setTimeout(() => (isInRepeatWindow = false), REPEAT_WINDOW_MS).unref();
    stop.abort(signal);
  });
}
// A child process stops when its parent exits, so that no node is orphaned.
if (process.connected) process.on("disconnect", () => stop.abort("SIGTERM"));

/**
 * Aborts on SIGINT or SIGTERM, with the signal as its reason. The handlers are installed at import,
 * because PID 1 in a container ignores signals that have no handler.
 */
export const stopSignal: AbortSignal = stop.signal;

/** Exits with the code that a shell reports for the signal. */
export function exitOnSignal(signal: unknown): void {
  process.exit(signal === "SIGINT" ? 130 : 143);
}
