import { messageOf } from "@naru/runtime";
import type { Run } from "../command.ts";
import { signalExitCode } from "../kafka-tools/framework/tool.ts";

/** Wraps a long-running command so that after Ctrl-C it cleans up and returns the signal's code. */
export function interruptible<Options>(run: Run<Options>): Run<Options> {
  return async (options, services, io) => {
    const { stop } = services;
    const onStop = (): void =>
      io.err("Stopping and cleaning up. Send a second signal to exit immediately.");
    stop.addEventListener("abort", onStop);
    try {
      return await run(options, services, io);
    } catch (error) {
      if (!stop.aborted) throw error;
      // Print cleanup errors, because they name the resources that were left behind.
      if (!messageOf(error).endsWith(messageOf(stop.reason))) io.err(messageOf(error));
      return signalExitCode(services);
    } finally {
      stop.removeEventListener("abort", onStop);
    }
  };
}
