import { isatty } from "node:tty";
import type { Logger } from "@naru/runtime";

/**
 * Replaces the default action of SIGHUP, which kills the process. In a terminal, the signal means
 * that the terminal was closed, so the node shuts down gracefully. Elsewhere it is ignored.
 */
export function handleHangup(stop: AbortSignal, logger: Logger): void {
  const hasTerminal = [0, 1, 2].some((descriptor) => isatty(descriptor));
  // Writes to a closed terminal or pipe fail, which must not stop the node uncleanly either.
  process.stderr.on("error", () => {});
  process.on("SIGHUP", () => {
    if (!hasTerminal)
      logger.warn("Ignoring SIGHUP. Restart to reload the configuration, or send SIGTERM to stop.");
    else if (!stop.aborted) process.emit("SIGTERM", "SIGTERM");
  });
}
