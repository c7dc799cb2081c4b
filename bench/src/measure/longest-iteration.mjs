// Preloaded into a measured process with `--import`. On each SIGUSR2, it prints the longest
// event-loop stall since the previous signal, in wall-clock time and in thread CPU time. Both
// values can be up to one timer interval too high. It is plain JavaScript because type stripping
// would add to the measured memory.
import { writeFileSync } from "node:fs";

/** If set, the result goes to this file. */
const file = process.env["TURN_FILE"];
const TICK_MS = Number(process.env["TURN_TICK_MS"] ?? 10);

function now() {
  const { user, system } = process.threadCpuUsage();
  return { wallMs: performance.now(), cpuMs: (user + system) / 1_000 };
}

let before = now();
let longest = { wallMs: 0, cpuMs: 0 };

setInterval(() => {
  const after = now();
  longest.wallMs = Math.max(longest.wallMs, after.wallMs - before.wallMs);
  longest.cpuMs = Math.max(longest.cpuMs, after.cpuMs - before.cpuMs);
  before = after;
}, TICK_MS).unref();

process.on("SIGUSR2", () => {
  if (file === undefined) console.log(JSON.stringify(longest));
  else writeFileSync(file, JSON.stringify(longest));
  longest = { wallMs: 0, cpuMs: 0 };
});
