import { deadLetters } from "@naru/listener";
import type { Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import type { RedriveOptions } from "./dlt-options.ts";
import { filterOf, noDeadLetters } from "./dead-letter-filter.ts";
import { countOf } from "./count-text.ts";

/** Runs `dlt redrive`. Returns 0 if all matching records were sent, or if none matched. */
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
      onProgress: (sent, chosen) => io.progress(`Sent ${sent} of ${chosen}`),
    }),
  );

  if (options.json) io.out(JSON.stringify({ topic, count, topics, dryRun }));
  else if (count === 0) io.err(noDeadLetters(topic, options));
  else {
    for (const [target, targetLetters] of Object.entries(topics)) {
      io.out(`${countOf(targetLetters)} of ${topic} ${dryRun ? "would go" : "went"} to ${target}.`);
    }
  }
  return 0;
}
