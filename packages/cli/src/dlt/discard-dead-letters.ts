import { deadLetters } from "@naru/listener";
import type { Io } from "../io.ts";
import { isConfirmed } from "../is-confirmed.ts";
import { withKafka, type Services } from "../services.ts";
import type { DiscardOptions } from "./dlt-options.ts";
import {
  exitCodeAfter,
  filterOf,
  noDeadLettersText,
  requirePendingGroup,
} from "./dead-letter-filter.ts";
import { deadLetterCountText } from "./count-text.ts";

/** Runs `dlt discard`. Returns 0 if the requested records were discarded, or would be. */
export async function discardDeadLetters(
  options: DiscardOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { topic, dryRun, yes } = options;
  const filter = filterOf(options);
  if (typeof filter === "string") {
    io.err(filter);
    return 1;
  }

  const needsConfirmation = !yes && !dryRun;
  if (needsConfirmation && !io.isInteractive) {
    io.err(
      "--yes is required when there is no terminal to confirm in. Use --dry-run to count the records first.",
    );
    return 1;
  }

  let isApproved = true;
  const confirm = async (count: number): Promise<boolean> => {
    isApproved =
      !needsConfirmation ||
      (await isConfirmed(`Discard ${deadLetterCountText(count)} of ${topic}?`, io));
    return isApproved;
  };
  const count = await withKafka(services, options, async (kafka) => {
    const letters = deadLetters(kafka, topic);
    await requirePendingGroup(letters, options, services.stop);
    return letters.discard({ ...filter, dryRun, confirm, signal: services.stop });
  });
  if (!isApproved) {
    io.err("Nothing was discarded.");
    return 1;
  }

  if (options.json) io.out(JSON.stringify({ topic, count, dryRun }));
  else if (count === 0) io.err(noDeadLettersText(topic, options));
  else
    io.out(
      `${dryRun ? "Would discard" : "Discarded"} ${deadLetterCountText(count)} from ${topic}.`,
    );
  return exitCodeAfter(count, options, io);
}
