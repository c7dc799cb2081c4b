import * as path from "node:path";
import { untilServing } from "../load/serving.ts";
import { CONTROL, type Report } from "../measure/report.ts";
import { apacheKafka } from "./apache-kafka.ts";
import type { Contestant, MeasuredBroker } from "./measured-broker.ts";
import { naru } from "./naru.ts";

export const naruOnDisk = naru("Naru");
export const naruControl = naru(CONTROL);
export const naruInPageCache = naru("Naru, page cache", { "naru.acks.all.flush": "page-cache" });
export { apacheKafka };

const baselinePath = process.env["NARU_BENCH_BESIDE"];
/** The other checkout of Naru that NARU_BENCH_BESIDE names, if it is set. */
export const baselineCheckout = baselinePath === undefined ? undefined : path.resolve(baselinePath);
export const naruBaseline: readonly Contestant[] =
  baselineCheckout === undefined ? [] : [naru("Naru before", {}, baselineCheckout)];

/**
 * Returns the brokers that can run on this machine, and reports the skipped ones. `naruBaseline`
 * replaces Apache Kafka, unless the list includes both.
 */
export async function availableBrokers(
  report: Report,
  contestants: readonly Contestant[],
): Promise<Contestant[]> {
  const found: Contestant[] = [];
  const replacement = naruBaseline.find((each) => !contestants.includes(each)) ?? apacheKafka;
  for (const each of contestants) {
    const contestant = each === apacheKafka ? replacement : each;
    const reason = await contestant.unavailableReason();
    if (reason === undefined) found.push(contestant);
    report.line(
      reason === undefined ? contestant.version : `${contestant.name} SKIPPED: ${reason}`,
    );
  }
  return found;
}

/** Starts all brokers. They run at the same time, and each is idle unless it is being measured. */
export async function startAll(
  contestants: readonly Contestant[],
  settings: Readonly<Record<string, string>> = {},
): Promise<{ contestant: Contestant; broker: MeasuredBroker }[]> {
  const running = [];
  for (const contestant of contestants) {
    const broker = await contestant.spawn({ settings });
    await untilServing(broker);
    running.push({ contestant, broker });
  }
  return running;
}
