import { deadLetters, type DeadLetter } from "@naru/listener";
import { LinkedAbortController } from "@naru/runtime";
import { jsonOfRecord } from "../consume/json-record.ts";
import { isoTime } from "../group/times.ts";
import { escapeLine, type Io } from "../io.ts";
import { nameOf } from "../name-of.ts";
import { withKafka, type Services } from "../services.ts";
import { deadLetterCountText } from "./count-text.ts";
import type { ShowOptions } from "./dlt-options.ts";
import {
  exitCodeAfter,
  filterOf,
  noDeadLettersText,
  requirePendingGroup,
} from "./dead-letter-filter.ts";

/** Runs `dlt show`. Returns 0 even if the topic has no pending dead letters. */
export async function showDeadLetters(
  options: ShowOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { topic, json } = options;
  const filter = filterOf(options);
  if (typeof filter === "string") {
    io.err(filter);
    return 1;
  }

  const { signal } = new LinkedAbortController(services.stop, io.outputEnded);
  let count = 0;
  await withKafka(services, options, async (kafka) => {
    const letters = deadLetters(kafka, topic);
    await requirePendingGroup(letters, options, services.stop);
    for await (const letter of letters.letters({ ...filter, signal })) {
      count += 1;
      const text = json ? escapeLine(JSON.stringify(jsonOf(letter))) : textOf(letter);
      await io.write(Buffer.from(`${text}\n`));
    }
  });

  if (io.outputEnded.aborted) return 0;
  if (signal.aborted) {
    io.err(`Interrupted after ${deadLetterCountText(count)}. More may be pending.`);
    return 1;
  }

  if (count === 0) io.err(noDeadLettersText(topic, options));
  // An empty result answers the question whether a key has dead letters.
  return exitCodeAfter(count, { ...options, key: undefined }, io);
}

function jsonOf({ record, origin, tries, failure }: DeadLetter): object {
  return {
    ...jsonOfRecord(record),
    origin: origin ?? null,
    tries: tries ?? null,
    failure: failure ?? null,
  };
}

function textOf({ record, origin, tries, failure }: DeadLetter): string {
  const key = record.key === null ? "" : `, key ${record.key.toString()}`;
  const attemptsText = tries === undefined ? "" : `, attempts: ${tries}`;
  const lines = [
    `${nameOf(record)} at offset ${record.offset}${key}, ${isoTime(record.timestamp)}`,
    ...(origin === undefined ? [] : [`from ${originText(origin)}${attemptsText}`]),
    ...(failure === undefined ? [] : [`${failure.name}: ${failure.message}`]),
    record.value === null ? "(a tombstone)" : record.value.toString(),
  ];
  return lines.map(escapeLine).join("\n  ");
}

function originText({
  topic,
  partition,
  offset,
  groupId,
}: NonNullable<DeadLetter["origin"]>): string {
  const label = partition === undefined ? topic : nameOf({ topic, partition });
  const offsetText = offset === undefined ? "" : ` at offset ${offset}`;
  return `${label}${offsetText}${groupId === undefined ? "" : `, group ${groupId}`}`;
}
