import type { Kafka } from "@naru/client";
import { deadLetters, type DeadLetterSummary } from "@naru/listener";
import { isoTime } from "../group/times.ts";
import type { Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import type { ListOptions } from "./dlt-options.ts";

const columns: readonly Column<DeadLetterSummary>[] = [
  { title: "TOPIC", cell: ({ topic }) => topic },
  {
    title: "WAITING",
    isNumber: true,
    cell: ({ count, isExact }) => (isExact ? count : `~${count}`),
  },
  { title: "OLDEST", cell: ({ oldest }) => (oldest === undefined ? "" : isoTime(oldest)) },
  { title: "ERRORS", cell: errorsOf },
];

/** Maximum number of error types shown per table row. */
const ERROR_COUNT_MAX = 3;

/** Runs `dlt list`. Returns 0 even if there are no dead-letter topics. */
export async function listDeadLetters(
  options: ListOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const summaries = await withKafka(services, options, async (kafka) => {
    const topics = options.topics.length > 0 ? options.topics : await deadLetterTopics(kafka);
    const found: DeadLetterSummary[] = [];
    // Summarize topics sequentially, because each summary reads thousands of records.
    for (const topic of topics) found.push(await deadLetters(kafka, topic).summary());
    return found;
  });

  if (options.json) io.out(JSON.stringify(summaries));
  else if (summaries.length === 0) {
    io.err(
      "No topic name ends in dlt. Run 'naru dlt list TOPIC' to inspect a topic with another name.",
    );
  } else for (const line of table(columns, summaries)) io.out(line);
  return 0;
}

/** Lists topics whose names end in "dlt". Spring Kafka uses `-dlt`, and formerly used `.DLT`. */
async function deadLetterTopics(kafka: Kafka): Promise<string[]> {
  const topics = await kafka.admin().listTopics();
  return topics.map(({ name }) => name).filter((name) => /dlt$/i.test(name));
}

function errorsOf({ errors }: DeadLetterSummary): string {
  const errorTexts = errors
    .slice(0, ERROR_COUNT_MAX)
    // Omit the Java package. `--error` also accepts the simple class name.
    .map(({ name, count }) => `${name.split(/[.$]/).at(-1)} ${count}`);
  const rest = errors.slice(ERROR_COUNT_MAX).reduce((sum, { count }) => sum + count, 0);
  return [...errorTexts, ...(rest > 0 ? [`others ${rest}`] : [])].join(", ");
}
