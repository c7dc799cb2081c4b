import assert from "node:assert/strict";
import { test } from "node:test";
import { Hold, KafkaListeners, KafkaTemplate, RecordStream, Reject } from "@naru/listener";
import { keysOf, LISTENER_KINDS, LoggedService } from "./logged-service.fixture.ts";

function fetchPrice(): never {
  throw new TypeError("fetch failed", { cause: new Error("certificate has expired") });
}

for (const [kind, options] of Object.entries(LISTENER_KINDS)) {
  test(`with ${kind}, each failure names its cause, and one has the stack trace`, () =>
    LoggedService.run(async (service) => {
      await service.listen(options, fetchPrice);
      await service.send(keysOf(3));
      await service.sleep(30_000);

      const failures = service.linesWith("fetch failed");
      assert.ok(failures.length >= 3);
      assert.deepEqual(service.linesWith("failed (cause: certificate has expired)"), failures);
      assert.deepEqual(service.linesWith("fetchPrice ("), failures.slice(0, 1));
    }));

  test(`with ${kind}, a returned Reject or Hold counts as thrown`, () =>
    LoggedService.run(async (service) => {
      const results = [
        new Error("an ordinary result"),
        new Hold("later"),
        Promise.resolve(new Reject("bad")),
      ];
      const listener = await service.listen(options, () => results.shift());
      const failures: string[] = [];
      listener.on("failed", ({ error }) => failures.push(error.name));

      for (const key of keysOf(2)) {
        await service.send([key]);
        await service.sleep(5_000);
      }
      assert.deepEqual(failures, ["Hold", "Reject"]);
    }));
}

test("a second bug with the same message has its own trace, and so has a dltHandler's", () =>
  LoggedService.run(async (service) => {
    const firstBug = (): never => assert.fail(new Error("a bug"));
    const secondBug = (): never => assert.fail(new Error("a bug"));
    const options = { retryableTopic: { attempts: 2 }, dltHandler: fetchPrice };
    await service.listen(options, (key) => (key === "0" ? firstBug() : secondBug()));
    await service.send(keysOf(3));
    await service.sleep(30_000);

    for (const name of ["firstBug", "secondBug", "fetchPrice"])
      assert.equal(service.linesWith(`${name} (`).length, 1, name);
  }));

test("a Reject names its cause, and neither it nor a timeout has a trace", () =>
  LoggedService.run(async (service) => {
    await service.listen({ retry: { attempts: 1 }, handlerTimeoutMs: 100 }, async (key) => {
      if (key === "0") throw new Reject("invalid", { cause: new Error("no price") });
      await service.sleep(1_000);
    });
    await service.send(keysOf(2));
    await service.sleep(5_000);

    assert.match(service.lines.join(), /invalid \(cause: no price\).*timed out/);
    assert.deepEqual(service.linesWith("\n"), []);
  }));

/** Returns the hints about `Reject` after five minutes with two new keys every five seconds. */
async function rejectHints(options: object, fail: (key: string, second: number) => void) {
  let hints: string[] = [];
  await LoggedService.run(async (service) => {
    let second = 0;
    const all = { ordering: "key", concurrency: 4, deadLetterTopic: true, ...options };
    await service.listen(all, async (key) => {
      await service.sleep(20);
      for (const each of [key].flat()) fail(each, second);
    });
    for (; second < 300; second += 5) {
      await service.send([`a${second}`, `b${second}`]);
      await service.sleep(5_000);
    }
    hints = service.linesWith("[NARU_RECORD_KEEPS_FAILING]");
  });
  return hints;
}

const failTwo = (key: string): void => assert.ok(key !== "a5" && key !== "b10");

for (const options of [{}, { batch: true }]) {
  test(`records that keep failing get one hint about Reject, with ${JSON.stringify(options)}`, async () => {
    const hints = await rejectHints(options, failTwo);

    assert.equal(hints.length, 1);
    assert.match(hints[0]!, /t-0 at offset 2 has failed \d+ times, while other records succeeded/);
  });
}

test("an outage, a Hold, a limit of attempts and a listener without dead letters get no hint", async () => {
  const hold = (key: string): void => void (key === "a5" && assert.fail(new Hold("later")));
  // One more call succeeds after the first failure.
  const outage = (key: string, second: number): void =>
    assert.ok(second < 10 || second > 200 || key === "a15");

  assert.deepEqual(await rejectHints({}, outage), []);
  assert.deepEqual(await rejectHints({}, hold), []);
  assert.deepEqual(await rejectHints({ retry: { attempts: 100 } }, failTwo), []);
  assert.deepEqual(await rejectHints({ deadLetterTopic: false }, failTwo), []);
});

test("a call that fails just after the end of an outage gets no hint", () =>
  LoggedService.run(async (service) => {
    const endMs = service.nowMs + 100_000;
    const retry = { backoff: { delay: 100 } };
    await service.listen(
      { ordering: "key", concurrency: 4, deadLetterTopic: true, retry },
      async () => {
        if (service.nowMs > endMs) return;
        await service.sleep(15_000);
        throw new Error("connect timeout");
      },
    );
    await service.send(["a"]);
    await service.sleep(101_000);
    await service.send(["b"]);
    await service.sleep(60_000);

    assert.deepEqual(service.linesWith("KEEPS_FAILING"), []);
  }));

test("rebalance callbacks in the consumer option are rejected", () =>
  LoggedService.run(async (service) => {
    const consumer = { onPartitionsAssigned: assert.fail, onPartitionsRevoked: assert.fail };
    await assert.rejects(
      service.listen({ consumer }, () => {}),
      /onPartitionsAssigned cannot be used[^]*onPartitionsRevoked cannot be used/,
    );
  }));

test("options in the place of a client are rejected with the right call", () => {
  const options = { bootstrapServers: "localhost:9092" } as never;

  assert.throws(() => new KafkaListeners(options), /Write new KafkaListeners\(new Kafka\(\{/);
  assert.throws(() => new KafkaTemplate(options), /Write new KafkaTemplate\(new Kafka\(\{/);
  assert.throws(() => new RecordStream(options, "t", { groupId: "g" }), /topics, options\)/);
});
