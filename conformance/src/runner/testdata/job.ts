// A job whose suites fail with the id of their process; the suite "crash" ends the process.
import { serveAsJob } from "../jobs.ts";

await serveAsJob(async (name) => {
  if (name === "crash") process.exit(3);
  return { passed: 0, failed: 1, skipped: 0, failures: [name, String(process.pid)] };
});
