// A test job. Each suite fails with the process id, except "crash", which exits the process.
import { serveAsJob } from "../jobs.ts";

await serveAsJob(async (name) => {
  if (name === "crash") process.exit(3);
  return { passed: 0, failed: 1, skipped: 0, durationMs: 0, failures: [name, String(process.pid)] };
});
