import type { Clock, Timer } from "../clock.ts";

/** The length of the first event-loop iteration after a pause, during which sockets are drained. */
const FIRST_TURN_MS = 1;

/** One machine's view of a clock. No callbacks fire while the machine is paused or off. */
export class MachineClock implements Clock {
  readonly #clock: Clock;
  #state: "running" | "paused" | "waking" | "off" = "running";
  readonly #heldTimers: (() => void)[] = [];
  readonly #heldEndOfTurnCallbacks: (() => void)[] = [];
  /** Cancelled by `turnOff`, because they would retain the killed program until they are due. */
  readonly #timers = new Set<Timer>();
  #wallOffsetMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** False after `turnOff`. */
  get isOn(): boolean {
    return this.#state !== "off";
  }

  /** Whether the machine's timers are being held. */
  get isPaused(): boolean {
    return this.#state === "paused";
  }

  /** Cancels all timers and ignores new ones, as when the process dies. */
  turnOff(): void {
    this.#state = "off";
    for (const timer of this.#timers) timer.cancel();
    this.#timers.clear();
  }

  /** Holds due timers until `resume`, as when the process is suspended. */
  pause(): void {
    if (this.isOn) this.#state = "paused";
  }

  /**
   * As in Node after SIGCONT: fires timers, then reads sockets, then runs end-of-turn callbacks.
   */
  resume(): void {
    if (this.#state !== "paused") return;
    this.#state = "waking";
    for (const fire of this.#heldTimers.splice(0)) fire();
    this.#clock.schedule(FIRST_TURN_MS, () => {
      if (this.#state !== "waking") return;
      this.#state = "running";
      for (const callback of this.#heldEndOfTurnCallbacks.splice(0)) this.atEndOfTurn(callback);
    });
  }

  /** Shifts the wall clock of this machine only. */
  jumpWall(deltaMs: number): void {
    this.#wallOffsetMs += deltaMs;
  }

  nowMs(): number {
    return this.#clock.nowMs() + this.#wallOffsetMs;
  }

  monotonicMs(): number {
    return this.#clock.monotonicMs();
  }

  schedule(delayMs: number, callback: () => void): Timer {
    let isCancelled = false;
    const fire = (): void => {
      if (!isCancelled) callback();
    };
    const timer = this.#clock.schedule(delayMs, () => {
      this.#timers.delete(timer);
      this.#fireOrDefer(fire);
    });
    this.#track(timer);
    return {
      cancel: () => {
        isCancelled = true;
        this.#cancel(timer);
      },
    };
  }

  /** Never resolves on a machine that is off, because no program runs on it. */
  after(delayMs: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#clock.after(delayMs, signal).then(() => this.#fireOrDefer(resolve), reject);
    });
  }

  keepAlive(): Timer {
    const keepAlive = this.#clock.keepAlive();
    this.#track(keepAlive);
    return { cancel: () => this.#cancel(keepAlive) };
  }

  atEndOfTurn(callback: () => void): void {
    this.#clock.atEndOfTurn(() => this.#runOrHold(callback));
  }

  atEndOfNextTurn(callback: () => void): void {
    this.#clock.atEndOfNextTurn(() => this.#runOrHold(callback));
  }

  #track(timer: Timer): void {
    if (this.isOn) this.#timers.add(timer);
    else timer.cancel();
  }

  #cancel(timer: Timer): void {
    this.#timers.delete(timer);
    timer.cancel();
  }

  #runOrHold(callback: () => void): void {
    if (this.#state === "running") callback();
    else if (this.isOn) this.#heldEndOfTurnCallbacks.push(callback);
  }

  #fireOrDefer(fire: () => void): void {
    if (this.#state === "paused") this.#heldTimers.push(fire);
    else if (this.isOn) fire();
  }
}
