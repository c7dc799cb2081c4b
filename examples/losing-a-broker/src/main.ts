/**
 * Shows how a broker failure affects a producer.
 *
 * Writes 20,000 real flights to a topic that is replicated on three brokers. Halfway through, the
 * leader is partitioned from the other brokers, and then loses power. The scenario runs twice: with
 * settings that keep every acknowledged record, and with settings that acknowledge before
 * replication.
 *
 *   npm start
 *
 * Prints a table like this one. Exits with code 1 if the durable settings lose a record.
 *
 *                                            durable   available
 *   acks                                         all           1
 *   min.insync.replicas                            2           1
 *   acknowledged                              20,000      20,000
 *   acknowledged, and lost                         0         900
 *   longest time without an acknowledgement   182 ms      129 ms
 */
import { runLeaderFailure, type Outcome } from "./leader-failure.ts";

const settings = {
  durable: { acks: "all", minInsyncReplicas: 2 },
  available: { acks: "1", minInsyncReplicas: 1 },
} as const;

const durable = await runLeaderFailure(settings.durable);
const available = await runLeaderFailure(settings.available);

function row(title: string, cell: (outcome: Outcome) => string | number): void {
  const cells = [durable, available].map((outcome) => String(cell(outcome)).padStart(12));
  console.log(title.padEnd(40) + cells.join(""));
}

const grouped = (value: number): string => value.toLocaleString("en-US");

console.log(`${" ".repeat(40)}${"durable".padStart(12)}${"available".padStart(12)}`);
row("acks", ({ acks }) => acks);
row("min.insync.replicas", ({ minInsyncReplicas }) => minInsyncReplicas);
row("acknowledged", ({ acknowledged }) => grouped(acknowledged));
row("acknowledged, and lost", ({ lost }) => grouped(lost));
row("longest time without an acknowledgement", ({ silenceMs }) => `${Math.round(silenceMs)} ms`);

process.exitCode = durable.lost === 0 ? 0 : 1;
