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

  let letter: DeadLetter | undefined;
  const where = (each: DeadLetter): boolean => {
    if (isAt(each, { topic, partition, offset })) letter = each;
    return letter === each;
  };
  const { bootstrapServers, hasCredentials } = clusterBehind(call.caller.kafka);
  const commandFor = (to: string): string =>
    `naru dlt redrive ${topic} --at ${partition}:${offset} --to ${to}${serverFlag(bootstrapServers)}`;

  const to = await letters.redrive({ where, limit: 1, dryRun: true, signal: call.signal }).then(
    ({ topics }) => Object.keys(topics)[0],
    (error: unknown) => {
      if ((error as { code?: string }).code !== "NO_RETRY_TOPIC") throw error;
      return sourceOf(letter!, commandFor("TOPIC"), call);
    },
  );
  if (to === undefined) return null;

  const isRetryTopic = to !== letter!.origin?.topic;
  const readers = readersOf(topic, call);
  return { to, isRetryTopic, readers, command: commandFor(to), needsCredentials: hasCredentials };
}

/** A retry topic with a custom name looks like a dead-letter topic that has a handler. */
function readersOf(topic: string, { view }: HandlerContext): string[] {
  return view
    .summaries()
    .filter(({ topics }) => topics.some((each) => each.topic === topic))
    .map(({ groupId }) => groupId)
    .filter((groupId) => groupId !== `${topic}.redrive`);
}

/** Returns the source topic as the destination. Throws if the user must choose one. */
async function sourceOf(
  { origin }: DeadLetter,
  command: string,
  { caller }: HandlerContext,
): Promise<string> {
  const reject = (reason: string): never => {
    throw httpError(409, `${reason} Choose a destination with: ${command}`);
  };

  if (origin === undefined) return reject("The record does not name its source topic.");
  await caller.admin.describeTopic(origin.topic, CALL_TIMEOUT).catch((error: unknown) => {
    if ((error as { code?: string }).code !== "UNKNOWN_TOPIC_OR_PARTITION") throw error;
    reject(`The source topic ${origin.topic} does not exist.`);
  });
  return origin.topic;
}

/** Sends one dead letter to the previewed topic, and marks it as handled. */
export async function redrive(call: HandlerContext): Promise<null> {
  const location = call.input.recordLocation();
  const to = call.input.text("to");
  if (to === "" || to === location.topic)
    throw httpError(400, "The destination must be a topic other than the dead-letter topic.");

  const letters = await openDeadLetters(call);
  const { partitions } = await call.caller.admin.describeTopic(to, CALL_TIMEOUT);
  const where = (letter: DeadLetter): boolean => {
    if (!isAt(letter, location)) return false;
    // The record keeps its partition.
    requireLeaders(
      to,
      partitions.filter(({ partition }) => partition === letter.origin?.partition),
    );
    return true;
  };
  const { count } = await letters.redrive({ where, limit: 1, to });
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
