// Runs one job in its own process, and prints its CPU microseconds per record.
//   node run.js JOB BOOTSTRAP SIZE COUNT
import * as fs from "node:fs";
import type { Job } from "./job.ts";
import { listenerJobs } from "./listener-jobs.ts";
import type { Size } from "./orders.ts";

const [name = "", bootstrap = "", size = "", countText = ""] = process.argv.slice(2);
const countMax = Number(countText);

let count = 0;
let start: { readonly count: number; readonly usage: NodeJS.CpuUsage } | undefined;

/** The first third of the records is the warm-up. */
function tick(added = 1): void {
  count += added;
  if (count < countMax / 3) return;

  start ??= { count, usage: process.cpuUsage() };
  if (count < countMax || count === start.count) return;

  const { user, system } = process.cpuUsage(start.usage);
  fs.writeSync(1, `${(user + system) / (count - start.count)}\n`);
  process.exit(0);
}

// Nest is loaded only for its own jobs.
const jobs: Record<string, Job> =
  name in listenerJobs ? listenerJobs : (await import("./nest-jobs.ts")).nestJobs;
await jobs[name]!({ bootstrap, size: size as Size, groupId: `bench-${process.pid}`, tick });
