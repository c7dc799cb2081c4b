import { clusterBehind } from "@naru/client/tools";
import type { DeadLetter, DeadLetters } from "@naru/listener";
import { serverFlag, type RecordLocation, type RedrivePlan } from "../api.ts";
import { CALL_TIMEOUT } from "../caller.ts";
import type { HandlerContext } from "../handler-context.ts";
import { httpError } from "../input.ts";
import { requireLeaders } from "../require-leaders.ts";

/** Previews the redrive of a dead letter to its group's first retry topic, or else its source. */
export async function redrivePlan(call: HandlerContext): Promise<RedrivePlan | null> {
  const { topic, partition, offset } = call.input.recordLocation();
  const letters = await openDeadLetters(call);

  let source: string | undefined;
  const isSelected = (letter: DeadLetter): boolean => {
    source = letter.origin?.topic;
    return isAt(letter, { topic, partition, offset });
  };
  const dryRun = { where: isSelected, limit: 1, dryRun: true, signal: call.signal };
  const { topics } = await letters.redrive(dryRun).catch((error: unknown) => {
    if ((error as { code?: string }).code !== "NO_RETRY_TOPIC" || source === undefined) throw error;
    return letters.redrive({ ...dryRun, to: source });
  });
  const [to] = Object.keys(topics);
  if (to === undefined) return null;

  const { bootstrapServers, hasCredentials } = clusterBehind(call.caller.kafka);
  return {
    to,
    isRetryTopic: to !== source,
    command: `naru dlt redrive ${topic} --at ${partition}:${offset} --to ${to}${serverFlag(bootstrapServers)}`,
    needsCredentials: hasCredentials,
  };
}

/** Sends one dead letter to the previewed topic, and marks it as handled. */
export async function redrive(call: HandlerContext): Promise<null> {
  const location = call.input.recordLocation();
  const to = call.input.text("to");
  if (to === "" || to === location.topic)
    throw httpError(400, "The destination must be a topic other than the dead-letter topic.");

  const letters = await openDeadLetters(call);
  const { count } = await letters.redrive({
    where: (letter) => isAt(letter, location),
    limit: 1,
    to,
  });
  if (count > 0) return null;

  throw httpError(
    409,
    `Nothing was sent, because ${location.topic}-${location.partition} has no pending dead ` +
      `letter at offset ${location.offset}. It may already have been redriven or discarded.`,
  );
}

async function openDeadLetters({ input, caller }: HandlerContext): Promise<DeadLetters> {
  const topic = input.text("topic");
  requireLeaders(topic, (await caller.admin.describeTopic(topic, CALL_TIMEOUT)).partitions);
  const { deadLetters } = await import("@naru/listener");
  return deadLetters(caller.kafka, topic);
}

function isAt({ record }: DeadLetter, { partition, offset }: RecordLocation): boolean {
  return record.partition === partition && record.offset === offset;
}
