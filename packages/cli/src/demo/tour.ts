import type { Monitor } from "@naru/monitor";
import type { Runtime } from "@naru/runtime";
import { printText, type Io } from "../io.ts";
import { groupSummaryLines } from "../lag/lag-tables.ts";
import { table, type Column } from "../table.ts";
import { readLedger } from "./ledger.ts";
import { ORDER_COUNT, runLoad, type LoadResult } from "./load.ts";
import { comparePartitioners } from "./partitioners.ts";
import { EMAIL_MS, FAILING_ADDRESS, PARTITION_COUNT, Shop } from "./shop.ts";

/** With the defaults, the tour would end before any record is late. */
export const monitorOptions = { intervalMs: 1_000, lateAfterMs: 5_000 } as const;

const POLL_MS = 500;
/** Waits are limited by count rather than time, so they last longer on a slow machine. */
const POLL_COUNT_MAX = 240;
/** Limits the memory of a demo that is left running. */
const BACKGROUND_ORDERS_MAX = 3_600;

interface Tour {
  readonly runtime: Runtime;
  readonly bootstrapServers: string;
  readonly monitor: Monitor;
  readonly io: Pick<Io, "out" | "err">;
  readonly stop: AbortSignal;
  readonly commandName: string;
  readonly exit: boolean;
}

interface MailerSettings {
  readonly concurrency: number;
  readonly ordering: "partition" | "key";
}

const loadColumns: readonly Column<MailerSettings & LoadResult>[] = [
  { title: "CONCURRENCY", isNumber: true, cell: (row) => row.concurrency },
  { title: "ORDERING".padEnd("partition".length), cell: (row) => row.ordering },
  { title: "ORDERS/S", isNumber: true, cell: (row) => row.ordersPerSecond.toFixed(1) },
  { title: "EMAILS/S", isNumber: true, cell: (row) => row.emailsPerSecond.toFixed(1) },
  { title: "UNSENT", isNumber: true, cell: (row) => row.backlog },
];

/** Runs the steps of the demo, and returns its exit code. */
export async function runTour(tour: Tour): Promise<number> {
  const { runtime, bootstrapServers, io, stop, exit } = tour;
  await using shop = new Shop({ runtime, bootstrapServers });

  try {
    await shop.open();
    await showPartitioners(tour, shop);
    await showLag(tour, shop);
    await showConcurrency(tour, shop);
    await showRetries(tour, shop);
    await showLedger(tour, shop);
    showNextSteps(tour);
    if (!exit) await keepRunning(tour, shop);
    return 0;
  } catch (error) {
    if (!stop.aborted) throw error;

    io.err(exit ? "\nStopped before the ledger was checked." : "\nStopped.");
    return exit ? 1 : 0;
  }
}

async function showPartitioners(tour: Tour, shop: Shop): Promise<void> {
  beginStep(
    tour,
    "1/5 Partitioners",
    "A shop's orders are placed, paid and shipped. These are the partitions of those three " +
      "events, keyed by order ID. Kafka keeps an order's events in sequence only if they are " +
      "on one partition.",
  );

  print(tour, ...(await comparePartitioners(shop.kafka)), "");
  print(tour, "The first two hash the key, as Java and librdkafka do. The others ignore it.");
}

async function showLag(tour: Tour, shop: Shop): Promise<void> {
  beginStep(
    tour,
    "2/5 Consumer lag",
    "The mailer is a listener that sends one email per order. Its simulated mail server " +
      `takes ${EMAIL_MS} ms for each. A row covers ${ORDER_COUNT} new orders.`,
  );

  const settings = { concurrency: 1, ordering: "partition" } as const;
  await shop.deployMailer(settings);
  print(tour, ...table(loadColumns, []));
  for (let row = 0; row < 5; row += 1) await printLoadRow(tour, shop, settings);

  await printDiagnosis(tour);
}

async function showConcurrency(tour: Tour, shop: Shop): Promise<void> {
  beginStep(
    tour,
    "3/5 Concurrency",
    "The same load, with other listener options. By default, a partition is processed " +
      `one record at a time, so the topic's ${PARTITION_COUNT} partitions limit the ` +
      "concurrency. Key ordering lifts that limit, and keeps each key in sequence.",
  );

  print(tour, ...table(loadColumns, []));
  for (const settings of [
    { concurrency: 3, ordering: "partition" },
    { concurrency: 6, ordering: "key" },
  ] as const) {
    await shop.deployMailer(settings);
    for (let row = 0; row < 2; row += 1) await printLoadRow(tour, shop, settings);
  }

  await printDiagnosis(tour);
}

async function showRetries(tour: Tour, shop: Shop): Promise<void> {
  beginStep(
    tour,
    "4/5 Retries",
    "One email always fails. It waits in retry topics, where it does not block its partition, " +
      "and ends in the dead-letter topic.",
  );

  const mailer = await shop.deployMailer({
    concurrency: 6,
    ordering: "key",
    retryableTopic: { attempts: 3, backoff: { delay: 1_000, multiplier: 2 } },
  });
  const { clock } = tour.runtime;
  const startMs = clock.monotonicMs();
  const sentBefore = shop.emailedOrderIds.size;
  const log = (topic: string, event: string): void => {
    const seconds = (clock.monotonicMs() - startMs) / 1_000;
    print(tour, `${seconds.toFixed(1).padStart(4)} s  ${topic.padEnd(18)} ${event}`);
  };

  let isDeadLettered = false;
  mailer.on("failed", ({ record, attempt, error }) => {
    if (!isDeadLettered) log(record.topic, `attempt ${attempt} failed: ${error.message}`);
  });
  mailer.on("dead", ({ record, topic }) => {
    if (!isDeadLettered) log(topic!, `stored the email of ${String(record.key)}`);
    isDeadLettered = true;
  });

  await shop.placeOrder(FAILING_ADDRESS);
  await pollUntil(tour, async () => {
    await shop.placeOrder();
    return isDeadLettered;
  });
  if (!isDeadLettered) throw new Error("The failing email did not reach the dead-letter topic.");

  print(tour, "", `Other emails sent in that time: ${shop.emailedOrderIds.size - sentBefore}.`);
}

async function showLedger(tour: Tour, { kafka, orderIds }: Shop): Promise<void> {
  beginStep(
    tour,
    "5/5 Ledger",
    "Meanwhile, two transactional listeners turned orders into payments, and payments into " +
      "shipments. A new consumer reads the shipments back. (The console counts more " +
      "records, because each transaction also writes a commit marker.)",
  );

  await pollUntil(tour, async () => (await readLedger(kafka, orderIds)).missing === 0);
  const { once, missing, duplicated } = await readLedger(kafka, orderIds);
  print(
    tour,
    `${orderIds.length} orders: ${once} shipped once, ${missing} missing, ${duplicated} duplicated.`,
  );

  if (once !== orderIds.length) throw new Error("Not every order was shipped exactly once.");
}

function showNextSteps({ io, commandName }: Tour): void {
  printText(
    io,
    `
Next, measure what tuning for each goal gains and costs. Each run takes about
10 minutes (2 with --quick), and up to 10 GB of disk space:
    ${commandName} lab compare throughput
    ${commandName} lab compare latency
    ${commandName} lab compare durability
    ${commandName} lab compare availability
Or calculate the partitions and servers for your load:
    ${commandName} lab size --rate 100/s --per-server 30/s --threads 100`,
  );
}

async function keepRunning({ runtime, io, stop }: Tour, shop: Shop): Promise<void> {
  printText(
    io,
    `
The shop now takes about one order per second, up to ${BACKGROUND_ORDERS_MAX} more orders.
The console stays open. Press Ctrl-C to stop.`,
  );

  for (let second = 0; !stop.aborted; second += 1) {
    if (second < BACKGROUND_ORDERS_MAX) await shop.placeOrder();
    await runtime.clock.after(1_000, stop);
  }
}

async function printLoadRow(tour: Tour, shop: Shop, settings: MailerSettings): Promise<void> {
  const result = await runLoad(shop, tour.stop);
  print(tour, ...table(loadColumns, [{ ...settings, ...result }]).slice(1));
}

async function printDiagnosis(tour: Tour): Promise<void> {
  await tour.monitor.refresh();
  const group = tour.monitor.group("mailer");
  const lines = group === undefined ? ["No result yet."] : groupSummaryLines(group).filter(Boolean);

  const lateSeconds = monitorOptions.lateAfterMs / 1_000;
  print(tour, "", `The monitor's diagnosis (from committed offsets, late after ${lateSeconds} s):`);
  print(tour, ...lines.flatMap(wrap).map((line) => `| ${line}`));
}

/** Returns when the condition holds, or after the last poll. */
async function pollUntil({ runtime, stop }: Tour, isDone: () => Promise<boolean>): Promise<void> {
  for (let poll = 0; poll < POLL_COUNT_MAX && !(await isDone()); poll += 1) {
    await runtime.clock.after(POLL_MS, stop);
  }
}

function beginStep(tour: Tour, title: string, introduction: string): void {
  tour.stop.throwIfAborted();
  printText(tour.io, `\n${title}`);
  print(tour, ...wrap(introduction), "");
}

function print({ io }: Tour, ...lines: string[]): void {
  for (const line of lines) io.out(`    ${line}`.trimEnd());
}

/** Splits text into lines that fit in 80 columns when they are indented. */
function wrap(text: string): string[] {
  return text.match(/\S.{0,73}(?= |$)|\S+/g) ?? [];
}
