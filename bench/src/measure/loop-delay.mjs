// Preloaded into a measured process with `--import`. A SIGUSR2 starts monitoring the event loop.
// The next one stops it, and writes the longest delay in ms to LOOP_DELAY_FILE.
import { renameSync, writeFileSync } from "node:fs";
import { monitorEventLoopDelay } from "node:perf_hooks";

const TICK_MS = 1;
const file = process.env["LOOP_DELAY_FILE"];
const delays = monitorEventLoopDelay({ resolution: TICK_MS });

process.on("SIGUSR2", () => {
  if (delays.enable()) return;
  delays.disable();
  writeFileSync(`${file}.new`, String(Math.max(0, delays.max / 1e6 - TICK_MS)));
  renameSync(`${file}.new`, file);
  delays.reset();
});
