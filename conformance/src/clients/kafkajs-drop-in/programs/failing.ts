import {
  quickRetry,
  type Observations,
  type Programs,
  type ProgramFixture,
} from "../program-context.ts";
import { collectPayloads } from "../../../../../packages/kafkajs/test/observations.ts";

/**
 * Consumes "abcd" until it is committed or the consumer crashes permanently, and returns the event
 * sequence. The handler throws any error that `errorOf` returns.
 */
async function eventsOf(
  stage: ProgramFixture,
  errorOf: (letter: string, attempt: number) => Error | false,
  wantsRestart = true,
): Promise<Observations> {
  await stage.send("abcd");
  const events: string[] = [];
  const restartOnFailure = async () => events.push("asked") > 0 && wantsRestart;
  const consumer = await stage.consumer({ retry: { ...quickRetry, restartOnFailure } });
  const crashes = collectPayloads(consumer, "CRASH");
  await consumer.run({
    async eachMessage({ message }) {
      const letter = String(message.value);
      events.push(letter);
      const error = errorOf(letter, events.filter((each) => each === letter).length);
      if (error) throw error;
    },
  });
  for (const key of ["STOP", "DISCONNECT", "CRASH", "CONNECT", "GROUP_JOIN"] as const)
    consumer.on(consumer.events[key], () => events.push(key));
  await stage.until(
    async () => crashes.at(-1)?.restart === false || (await stage.committed())[0] === "4",
  );
  return { story: events.join(" "), crashes, committed: await stage.committed() };
}

const onlyEvents = async (observations: Promise<Observations>): Promise<Observations> => ({
  story: (await observations)["story"],
});

export const failurePrograms: Programs = {
  async "disconnect while the broker is silent"(stage) {
    let [isSilent, hasReturned] = [false, false];
    const consumer = stage
      .lossyKafka(() => isSilent, { enforceRequestTimeout: false })
      .consumer({ groupId: stage.name });
    await consumer.subscribe({ topic: stage.name });
    await consumer.run({ eachMessage: async () => {} });
    isSilent = true;
    void consumer.disconnect().then(() => (hasReturned = true));
    return { returns: await stage.becomesTrue(() => hasReturned) };
  },

  "a handler that fails once": (stage) =>
    eventsOf(stage, (letter, attempt) => letter === "b" && attempt === 1 && new Error("down")),
  "a handler that uses up its retries": (stage) =>
    eventsOf(stage, (letter, attempt) => letter === "b" && attempt <= 3 && new Error("down")),
  "restartOnFailure says no": (stage) =>
    eventsOf(stage, (letter) => letter === "b" && new Error("down"), false),
  "an error that is not retriable": (stage) =>
    eventsOf(
      stage,
      (letter) => letter === "b" && Object.assign(new Error("never"), { retriable: false }),
    ),
  "errors of the language": (stage) =>
    onlyEvents(
      eventsOf(
        stage,
        (letter, attempt) =>
          attempt === 1 &&
          new [SyntaxError, TypeError, RangeError, ReferenceError]["abcd".indexOf(letter)]!("oops"),
      ),
    ),
  "three records that fail once each": (stage) =>
    onlyEvents(
      eventsOf(stage, (letter, attempt) => letter < "d" && attempt === 1 && new Error("down")),
    ),

  async "a partition that waits for its next try"(stage) {
    await stage.send("a");
    const consumer = await stage.consumer({
      retry: { initialRetryTime: 600_000, maxRetryTime: 600_000 },
    });
    const seen = new Set<number>();
    await consumer.run({
      async eachMessage({ partition }) {
        seen.add(partition);
        if (partition === 0) throw new Error("down");
      },
    });
    await stage.until(() => seen.has(0));
    await stage.send("b", 1);
    return { otherGoesOn: await stage.becomesTrue(() => seen.has(1)) };
  },

  async "disconnect that a handler awaits"(stage) {
    await stage.send("ab");
    const consumer = await stage.consumer();
    let hasReturned = false;
    await consumer.run({
      async eachMessage() {
        await consumer.disconnect();
        hasReturned = true;
      },
    });
    return {
      returns: await stage.becomesTrue(() => hasReturned),
      committed: await stage.committed(),
    };
  },

  async "disconnect that a handler does not await"(stage) {
    await stage.send("ab");
    const consumer = await stage.consumer();
    const disconnects = collectPayloads(consumer, "DISCONNECT");
    await consumer.run({ eachMessage: async () => void consumer.disconnect() });
    await stage.until(() => disconnects.length);
    return { committed: await stage.committed() };
  },
};
