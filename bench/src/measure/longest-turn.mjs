// Is loaded into a measured process by `--import`. At each SIGUSR2 it prints the longest time since
// the last one in which the event loop did not come round, by the clock and by its thread's
// processor time. Both are up to one tick too high.
// Plain JavaScript, for stripping types would add to the memory that is measured.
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
