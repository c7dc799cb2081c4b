import { deadLetters } from "@naru/listener";
import type { Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import type { RedriveOptions } from "./dlt-options.ts";
import {
  exitCodeAfter,
  filterOf,
  noDeadLettersText,
  requirePendingGroup,
} from "./dead-letter-filter.ts";
import { deadLetterCountText } from "./count-text.ts";

/** Runs `dlt redrive`. Returns 0 if the requested records were sent, or would be. */
export async function redriveDeadLetters(
  options: RedriveOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { topic, group, to, dryRun } = options;
  const filter = filterOf(options);
  if (typeof filter === "string") {
    io.err(filter);
    return 1;
  }

  const rate = options.rate === undefined ? undefined : Number(options.rate);
  if (rate !== undefined && !(Number.isFinite(rate) && rate > 0)) {
    io.err(
      `--rate: found '${options.rate}', expected records per second above 0, such as 10 or 0.5.`,
    );
    return 1;
  }

  const { count, topics } = await withKafka(services, options, async (kafka) => {
    const letters = deadLetters(kafka, topic);
    await requirePendingGroup(letters, options, services.stop);
    if (group !== undefined && to !== undefined) {
      io.err(
        `Every consumer group of ${to} receives the records, unless it is a retry topic of ${group}.`,
      );
    }

    return letters.redrive({
      ...filter,
      to,
      rate,
      dryRun,
      signal: services.stop,
      onProgress: (sent, total) => io.progress(`Sent ${sent} of ${total}`),
    });
  });

  if (options.json) io.out(JSON.stringify({ topic, count, topics, dryRun }));
  else if (count === 0) io.err(noDeadLettersText(topic, options));
  else {
    for (const [target, targetCount] of Object.entries(topics)) {
      io.out(
        `${deadLetterCountText(targetCount)} of ${topic} ${dryRun ? "would go" : "went"} to ${target}.`,
      );
    }
    io.err(
      "Redriven records arrive after newer records of the same key, and can overwrite their results.",
    );
  }
  return exitCodeAfter(count, options, io);
}
