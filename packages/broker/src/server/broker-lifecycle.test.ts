import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { codeOf, type ErrorName } from "@naru/protocol";
import type {
  BrokerHeartbeatRequestDraft as Beat,
  BrokerHeartbeatResponse,
} from "@naru/protocol/messages/broker-heartbeat";
import type { BrokerRegistrationResponse } from "@naru/protocol/messages/broker-registration";
import { SimulatedClock } from "@naru/runtime/simulated";
import { scriptedController } from "../controller/scripted-controller.fixture.ts";
import { loggerInto } from "../network/network.fixture.ts";
import { BrokerLifecycle } from "./broker-lifecycle.ts";

const HEARTBEAT_MS = 2_000;

/** A controller stub with scripted responses. */
class Script {
  registrations: ErrorName[] = [];
  readonly beats: (Beat & { atMs: number })[] = [];
  heartbeatError: ErrorName | "gone" = "NONE";
  /** Number of heartbeats before the controller grants an unfence or a shutdown. */
  patience = 0;
  readonly #clock: SimulatedClock;

  constructor(clock: SimulatedClock) {
    this.#clock = clock;
  }

  registerBroker(): BrokerRegistrationResponse {
    const error = this.registrations.shift() ?? "NONE";
    return { throttleTimeMs: 0, errorCode: codeOf(error), brokerEpoch: 42 };
  }

  heartbeat(beat: Beat): BrokerHeartbeatResponse {
    this.beats.push({ ...beat, atMs: this.#clock.monotonicMs() });
    if (this.heartbeatError === "gone") throw new Error("no controller");
    this.patience -= 1;
    const agrees = this.patience < 0;
    return {
      throttleTimeMs: 0,
      errorCode: codeOf(this.heartbeatError),
      isCaughtUp: true,
      isFenced: beat.wantFence || !agrees,
      shouldShutDown: beat.wantShutDown && agrees,
    };
  }
}

function lifecycleOf(): {
  clock: SimulatedClock;
  script: Script;
  lifecycle: BrokerLifecycle;
  lines: string[];
} {
  const clock = new SimulatedClock();
  const script = new Script(clock);
  const lines: string[] = [];
  const lifecycle = new BrokerLifecycle({
    clock,
    logger: loggerInto(lines),
    controller: scriptedController({
      BrokerRegistration: () => script.registerBroker(),
      BrokerHeartbeat: (beat: Beat) => script.heartbeat(beat),
    }),
    identity: {
      brokerId: 1,
      clusterId: "c",
      incarnationId: "AAAAAAAAAAAAAAAAAAAAAA",
      features: [],
      rack: null,
      logDirs: [],
    },
    heartbeatIntervalMs: HEARTBEAT_MS,
    registrationTimeoutMs: 60_000,
    hasControlledShutdown: true,
    onReplaced: (error) => lines.push(error.message),
    isCordoned: () => false,
    appliedOffset: () => 17,
  });
  return { clock, script, lifecycle, lines };
}

describe("BrokerLifecycle", () => {
  test("registers, sends heartbeats while fenced, and is unfenced", async () => {
    const { clock, script, lifecycle } = lifecycleOf();
    await clock.run(lifecycle.register([]));
    assert.equal(lifecycle.brokerEpoch, 42);
    await clock.advance(2.5 * HEARTBEAT_MS);
    const seen = script.beats.map((beat) => [beat.atMs, beat.wantFence, beat.brokerEpoch]);
    assert.deepEqual(seen, [
      [HEARTBEAT_MS, true, 42],
      [2 * HEARTBEAT_MS, true, 42],
    ]);
    assert.equal(script.beats[0]!.currentMetadataOffset, 17);
    script.patience = 3;
    await clock.run(lifecycle.unfence());
    assert.equal(script.beats.at(-1)!.wantFence, false);
    lifecycle.stop();
    const { length } = script.beats;
    await clock.advance(10 * HEARTBEAT_MS);
    assert.equal(script.beats.length, length);
  });

  test("retries while a previous registration of its id has an active session", async () => {
    const { clock, script, lifecycle } = lifecycleOf();
    script.registrations = ["DUPLICATE_BROKER_REGISTRATION", "DUPLICATE_BROKER_REGISTRATION"];
    await clock.run(lifecycle.register([]));
    assert.equal(clock.monotonicMs(), 2 * HEARTBEAT_MS);
  });

  test("retries the registration when the controller fails or times out", async () => {
    const { clock, script, lifecycle } = lifecycleOf();
    script.registrations = ["UNKNOWN_SERVER_ERROR", "REQUEST_TIMED_OUT", "KAFKA_STORAGE_ERROR"];
    await clock.run(lifecycle.register([]));
    assert.equal(clock.monotonicMs(), 3 * HEARTBEAT_MS);
  });

  test("fails after initial.broker.registration.timeout.ms, or immediately on a permanent error", async () => {
    const { clock, script, lifecycle } = lifecycleOf();
    script.registrations = Array.from({ length: 100 }, () => "DUPLICATE_BROKER_REGISTRATION");
    await assert.rejects(clock.run(lifecycle.register([])), /DUPLICATE_BROKER_REGISTRATION/);
    assert.ok(clock.monotonicMs() >= 60_000);
    script.registrations = ["INCONSISTENT_CLUSTER_ID"];
    await assert.rejects(clock.run(lifecycle.register([])), /INCONSISTENT_CLUSTER_ID/);
  });

  test("requests a controlled shutdown, and completes it when the controller approves", async () => {
    const { clock, script, lifecycle, lines } = lifecycleOf();
    await clock.run(lifecycle.register([]));
    script.patience = 5;
    await clock.run(lifecycle.controlledShutdown());
    assert.equal(script.beats.at(-1)!.wantShutDown, true);
    assert.equal(script.beats.length, 6);
    assert.deepEqual(lines, []);
  });

  test("abandons the controlled shutdown after 10 seconds if the controller is unreachable", async () => {
    const { clock, script, lifecycle, lines } = lifecycleOf();
    await clock.run(lifecycle.register([]));
    script.heartbeatError = "gone";
    const startedMs = clock.monotonicMs();
    await clock.run(lifecycle.controlledShutdown());
    const tookMs = clock.monotonicMs() - startedMs;
    assert.ok(tookMs >= 10_000 && tookMs < 11_000, `${tookMs} ms`);
    assert.match(lines.at(-1)!, /controlled shutdown timed out/);
  });

  test("stop() ends a pending unfence()", async () => {
    const { clock, script, lifecycle } = lifecycleOf();
    await clock.run(lifecycle.register([]));
    script.heartbeatError = "STALE_BROKER_EPOCH";
    const waiting = lifecycle.unfence();
    await clock.advance(500);
    lifecycle.stop();
    await clock.run(waiting);
    assert.ok(clock.monotonicMs() < 1_000);
  });
});
