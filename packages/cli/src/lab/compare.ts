import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { agentProcesses, defaultProcessCount } from "@naru/lab/node";
import * as lab from "@naru/lab/tools";
import type { Io } from "../io.ts";
import type { Services } from "../services.ts";
import { version } from "../version.ts";
import {
  atMostOne,
  bytesMaxOf,
  checkWritable,
  countOf,
  durationOf,
  payloadsOf,
  rateOf,
  shellLine,
} from "./flag-values.ts";
import { settingsInFile, settingsInWord } from "./given-settings.ts";
import { interruptible } from "./interruptible.ts";
import type { CompareOptions, ComparisonOptions, SweepOptions } from "./lab-options.ts";
import { askConsent, openSite } from "./site.ts";

/** `lab compare`: 1 when the run ended early; the report is written all the same. */
export const compare = interruptible<CompareOptions>(async (options, services, io) => {
  atMostOne({ quick: options.quick, why: options.why });
  const orders = [...new Set(options.goals)].map(lab.parseGoals);
  return runComparison(
    (baseline) => lab.goalLineup(baseline, orders, options),
    options,
    services,
    io,
  );
});

/** `lab sweep`: as `lab compare`, with one contestant for each value. */
export const sweep = interruptible<SweepOptions>(async (options, services, io) => {
  const [, key, list] = /^([^=]+)=(.+)$/.exec(options.setting) ?? [];
  if (list === undefined)
    throw new Error(
      `found '${options.setting}', expected a key with values, as in linger.ms=0,5,20.`,
    );
  const values = [...new Set(list.split(","))].map((value) => settingsInWord(`${key}=${value}`));
  return runComparison((baseline) => lab.sweepLineup(baseline, values), options, services, io);
});

async function runComparison(
  lineupOf: (baseline: lab.Baseline) => lab.Lineup,
  options: ComparisonOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const {
    runtime: { clock },
    stop: signal,
  } = services;
  const { planOptions, processCount, bytesMax, payloads, baseline, loadFact } = await readFlags(
    options,
    services,
    io,
  );
  await using site = await openSite(options, services, io);
  const { cluster, stage, brokerObstacle } = site;
  const plan = lab.planOf(lineupOf({ ...baseline, brokerObstacle }), planOptions, stage);
  const facts = [...site.facts, loadFact];
  for (const line of [...lab.alignColumns([...facts, ...lab.planFacts(plan)]), ""]) io.err(line);
  if (cluster.own === undefined) {
    const kills = plan.failures.includes("leader killed")
      ? ", and take down up to three of its brokers at once"
      : "";
    await askConsent(`The lab will load this cluster to its limit${kills}.`, options, services, io);
  }
  using agents = agentProcesses(clock, processCount);
  const bench = new lab.SpeedBench({ cluster, agents, payloads, bytesMax, signal });
  const findings = await lab.runPlan(plan, {
    bench,
    stage,
    clock,
    signal,
    onProgress: withoutRepeats(io),
  });
  const comparison = lab.compare(plan, findings);
  const page = lab.reportPage(comparison, {
    command: shellLine([
      services.commandName,
      ...process.argv.slice(2).filter((word) => word !== "--yes"),
    ]),
    facts: [...machineFacts(clock.nowMs()), ...facts],
    limits: [
      ...site.limits,
      "The load is sent by Naru's client. Another client may answer to a setting differently.",
    ],
  });
  io.err("");
  for (const line of options.json ? [JSON.stringify(comparison)] : lab.comparisonLines(comparison))
    io.out(line);
  if (!options.json)
    for (const line of ["", "Limits:", ...site.limits.map((limit) => `  ${limit}`)]) io.out(line);
  fs.writeFileSync(options.report, page);
  io.err(`\nThe report is in ${options.report}.`);
  return findings.troubles.length === 0 ? 0 : 1;
}

async function readFlags(options: ComparisonOptions, services: Services, io: Io) {
  const { baseline: file, set, quick, sample } = options;
  checkWritable("report", options.report);
  const bytesMax = bytesMaxOf(options);
  const processCount = countOf("processes", options.processes, 1) ?? defaultProcessCount();
  const records = sample === undefined ? "JSON orders of 1 KB" : `lines of ${sample}`;
  const clients = `${lab.countText(processCount, "producer")} and ${lab.countText(processCount, "consumer")}`;
  const inFile = file === undefined ? [] : await settingsInFile(file, services, io);
  return {
    bytesMax,
    processCount,
    loadFact: [
      "load",
      `${records}; ${clients}, a process each; at most ${lab.bytesText(bytesMax)} on the disks`,
    ] as const,
    payloads: await payloadsOf(sample, services),
    baseline: {
      name: set.length > 0 ? "baseline" : path.basename(file ?? "defaults"),
      changes: [...inFile, ...set.flatMap(settingsInWord)],
    },
    planOptions: {
      timeMs: durationOf("time", options.time ?? (quick ? "2m" : "10m")),
      isQuick: quick,
      rate: rateOf("rate", options.rate),
      failureCount: countOf("failures", options.failures, 0),
    },
  };
}

function withoutRepeats(io: Io): (text: string) => void {
  let last = "";
  return (text) => {
    if (text !== last) io.err(text);
    last = text;
  };
}

function machineFacts(nowMs: number): [string, string][] {
  const processors = `${os.availableParallelism()} x ${os.cpus()[0]?.model ?? os.arch()}`;
  return [
    [
      "date",
      new Intl.DateTimeFormat("en-GB", { dateStyle: "long", timeStyle: "long" }).format(nowMs),
    ],
    ["versions", `Naru ${version}, Node ${process.versions.node}`],
    [
      "machine",
      `${processors}, ${lab.bytesText(os.totalmem())}, ${os.type()}; load average ${os.loadavg()[1]?.toFixed(1)}`,
    ],
  ];
}
