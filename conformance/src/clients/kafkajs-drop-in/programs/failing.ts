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
  fixture: ProgramFixture,
  errorOf: (letter: string, attempt: number) => Error | false,
  wantsRestart = true,
): Promise<Observations> {
  await fixture.send("abcd");
  const events: string[] = [];
  const restartOnFailure = async () => events.push("asked") > 0 && wantsRestart;
  const consumer = await fixture.consumer({ retry: { ...quickRetry, restartOnFailure } });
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
  await fixture.until(
    async () => crashes.at(-1)?.restart === false || (await fixture.committed())[0] === "4",
  );
  return { story: events.join(" "), crashes, committed: await fixture.committed() };
}

const onlyEvents = async (observations: Promise<Observations>): Promise<Observations> => ({
  story: (await observations)["story"],
});

export const failurePrograms: Programs = {
  async "disconnect while the broker is silent"(fixture) {
    let [isSilent, hasReturned] = [false, false];
    const consumer = fixture
      .lossyKafka(() => isSilent, { enforceRequestTimeout: false })
      .consumer({ groupId: fixture.name });
    await consumer.subscribe({ topic: fixture.name });
    await consumer.run({ eachMessage: async () => {} });
    isSilent = true;
    void consumer.disconnect().then(() => (hasReturned = true));
    return { returns: await fixture.becomesTrue(() => hasReturned) };
  },

  "a handler that fails once": (fixture) =>
    eventsOf(fixture, (letter, attempt) => letter === "b" && attempt === 1 && new Error("down")),
  "a handler that uses up its retries": (fixture) =>
    eventsOf(fixture, (letter, attempt) => letter === "b" && attempt <= 3 && new Error("down")),
  "restartOnFailure says no": (fixture) =>
    eventsOf(fixture, (letter) => letter === "b" && new Error("down"), false),
  "an error that is not retriable": (fixture) =>
    eventsOf(
      fixture,
      (letter) => letter === "b" && Object.assign(new Error("never"), { retriable: false }),
    ),
  "errors of the language": (fixture) =>
    onlyEvents(
      eventsOf(
        fixture,
        (letter, attempt) =>
          attempt === 1 &&
          new [SyntaxError, TypeError, RangeError, ReferenceError]["abcd".indexOf(letter)]!("oops"),
      ),
    ),
  "three records that fail once each": (fixture) =>
    onlyEvents(
      eventsOf(fixture, (letter, attempt) => letter < "d" && attempt === 1 && new Error("down")),
    ),

  async "a partition that waits for its next try"(fixture) {
    await fixture.send("a");
    const consumer = await fixture.consumer({
      retry: { initialRetryTime: 600_000, maxRetryTime: 600_000 },
    });
    const seen = new Set<number>();
    await consumer.run({
      async eachMessage({ partition }) {
        seen.add(partition);
        if (partition === 0) throw new Error("down");
      },
    });
    await fixture.until(() => seen.has(0));
    await fixture.send("b", 1);
    return { otherGoesOn: await fixture.becomesTrue(() => seen.has(1)) };
  },

  async "disconnect that a handler awaits"(fixture) {
    await fixture.send("ab");
    const consumer = await fixture.consumer();
    let hasReturned = false;
    await consumer.run({
      async eachMessage() {
        await consumer.disconnect();
        hasReturned = true;
      },
    });
    return {
      returns: await fixture.becomesTrue(() => hasReturned),
      committed: await fixture.committed(),
    };
  },

  async "disconnect that a handler does not await"(fixture) {
    await fixture.send("ab");
    const consumer = await fixture.consumer();
    const disconnects = collectPayloads(consumer, "DISCONNECT");
    await consumer.run({ eachMessage: async () => void consumer.disconnect() });
    await fixture.until(() => disconnects.length);
    return { committed: await fixture.committed() };
  },
};
