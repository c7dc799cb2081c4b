/**
 * Stages consumer groups on Apache Kafka, all at once, and rewrites their traces. Takes 23 minutes.
 *
 * Usage: npm run record-lag -w conformance -- [GROUP_ID_PREFIX ...]
 */
import { Kafka } from "@naru/client";
import { apacheKafkaMissing } from "@naru/harness/apache-kafka/installation";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { killAllProcesses } from "@naru/harness/processes";
import { removeAllDirectories } from "@naru/harness/temp-directories";
import { confluentKafka } from "../runner/toolchains.ts";
import { clients, startClient } from "./members.ts";
import { Recorder } from "./recorder.ts";
import { GroupFixture } from "./group-fixture.ts";
import { stagedGroups } from "./staged-groups.ts";
import { END_MINUTE, writeTrace } from "./trace.ts";

const SAMPLE_INTERVAL_MS = 1_000;

process.on("exit", () => {
  killAllProcesses();
  removeAllDirectories();
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

const prefixes = process.argv.slice(2);
const chosen = stagedGroups.filter(
  ({ groupId }) => prefixes.length === 0 || prefixes.some((each) => groupId.startsWith(each)),
);
if (chosen.length === 0) throw new Error(`No group ID starts with ${prefixes.join(" or ")}.`);
const missing = (await apacheKafkaMissing()) ?? (await confluentKafka.missing());
if (missing !== undefined) throw new Error(missing);

const settings = { "log.retention.check.interval.ms": "30000" };
const { bootstrap } = await startKafka({ settings });
const processes = await Promise.all(clients.map(startClient));
console.log(`Recording ${chosen.length} groups on ${bootstrap} for ${END_MINUTE} minutes.`);

const kafka = new Kafka({ bootstrapServers: bootstrap });
const recorder = new Recorder(kafka);
const parts = { kafka, bootstrap, recorder, producer: kafka.producer() };
const runs = chosen.map(async ({ groupId, client, run }) => {
  const fixture = new GroupFixture(groupId, {
    ...parts,
    clientProcess: processes[clients.indexOf(client)]!,
  });
  await Promise.all([run(fixture), fixture.produce()]).catch((error: unknown) => {
    console.error(`${groupId} failed:`, error);
    process.exitCode = 1;
  });
});

for (let minute = 1; minute <= END_MINUTE; minute += 1) {
  while (recorder.elapsedMs < minute * 60_000) {
    await kafka.runtime.clock.after(SAMPLE_INTERVAL_MS);
    // A sample fails while topics are being created. The next one includes its changes.
    await recorder.sample().catch((error: unknown) => console.error(String(error)));
  }
  for (const trace of recorder.traces.values()) writeTrace(trace);
}
await Promise.all(runs);

for (const { stderr } of processes) process.stderr.write(stderr);
process.exit();
