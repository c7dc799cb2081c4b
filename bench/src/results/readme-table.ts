import { short } from "../measure/spread.ts";
import { markdownTable } from "./page.ts";
import { cellsOf, type Results } from "./results.ts";
import { broker, consumerTest, keyed, type Section, startup } from "./sections.ts";

const TABLE = /(?<=^## Performance\n\n)(?:\|.*\n)+/m;

/** Replaces the README's performance table with one that repeats figures of the results page. */
export function withPerformanceTable(readme: string, results: Results): string {
  if (!TABLE.test(readme)) throw new Error("The README has no table under '## Performance'.");
  return readme.replace(TABLE, `${markdownTable(rowsOf(results))}\n`);
}

function rowsOf(results: Results): string[][] {
  const medians = (section: Section, label: string): string[] => {
    const row = section.rows.find((each) => each.label === label)!;
    return cellsOf(results, section, row)
      .filter(({ column }) => column.isVariant !== true)
      .map(({ summary: [median] }) => short(median));
  };
  const synced = ([naru, kafka, syncing]: string[]): string[] => [
    `${naru} synced`,
    `${kafka} unsynced, ${syncing} synced`,
  ];
  const [cores] = results.machine.split(" (");
  const [kafkaVersion] = results.peers.split(", ");
  const testTimes = ([naru, kafka, tuned]: string[]): string[] => [
    `${naru} with a new broker`,
    `${kafka} already running (${tuned} with \`maxWaitTimeInMs: 20\`)`,
  ];
  return [
    [`Medians on ${cores}`, "Naru", `${kafkaVersion}`],
    ["Process start to first record, ms", ...medians(startup, "First start, ms")],
    [
      "The consumer test above with KafkaJS's defaults, first in its process, ms",
      ...testTimes(medians(consumerTest, "First test in a process, ms")),
    ],
    ["Each later test, ms", ...testTimes(medians(consumerTest, "Each later test, ms"))],
    ["Idle memory, MB", ...medians(startup, "Idle memory, MB")],
    [
      "MB produced per broker CPU-second (100 B records, `acks=1`)",
      ...medians(broker, "Produce 100 B records, `acks=1`, MB per CPU-second"),
    ],
    [
      "MB/s with `acks=all` (1 KB records, 6 partitions)",
      ...synced(medians(broker, "Produce 1 KB records to 6 partitions, `acks=all`, MB/s")),
    ],
    [
      "Keyed records/s with `acks=all` (1 KB records, 200 partitions)",
      ...synced(medians(keyed, "200 partitions, records/s")),
    ],
  ];
}
