import { messageOf } from "@naru/runtime";
import type { Run } from "../command.ts";
import { exitCodeOfStop } from "../kafka-tools/framework/tool.ts";

/** A long command. After Ctrl-C it cleans up, and ends with the signal's exit code. */
export function interruptible<Options>(run: Run<Options>): Run<Options> {
  return async (options, services, io) => {
    const { stop } = services;
    const tell = (): void =>
      io.err("Stopping and cleaning up. Send a second signal to exit immediately.");
    stop.addEventListener("abort", tell);
    try {
      return await run(options, services, io);
    } catch (error) {
      if (!stop.aborted) throw error;
      // A failure of the clean-up names what is left.
      if (!messageOf(error).endsWith(messageOf(stop.reason))) io.err(messageOf(error));
      return exitCodeOfStop(services);
    } finally {
      stop.removeEventListener("abort", tell);
    }
  };
}
