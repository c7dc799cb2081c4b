import { deadLetters } from "@naru/listener";
import type { Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import type { RedriveOptions } from "./dlt-options.ts";
import { exitCodeAfter, filterOf, noDeadLettersText } from "./dead-letter-filter.ts";
import { deadLetterCountText } from "./count-text.ts";

/** Runs `dlt redrive`. Returns 0 if the requested records were sent, or would be. */
export async function redriveDeadLetters(
  options: RedriveOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { topic, to, dryRun } = options;
  const filter = filterOf(options);
  if (typeof filter === "string") {
    io.err(filter);
    return 1;
  }

  const { count, topics } = await withKafka(services, options, (kafka) =>
    deadLetters(kafka, topic).redrive({
      ...filter,
      to,
      dryRun,
      signal: services.stop,
      onProgress: (sent, total) => io.progress(`Sent ${sent} of ${total}`),
    }),
  );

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
