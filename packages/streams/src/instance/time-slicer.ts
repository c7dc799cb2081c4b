import { TimeSlice } from "@naru/client/parts";
import type { Clock } from "@naru/runtime";
import type { WaitingSteps } from "../state/steps.ts";

/** The event loop should run every 10 ms. Sending a slice's results takes as long as the slice. */
const SLICE_MS = 2;

/** Splits synchronous work into time slices. An instance has one slice per event-loop iteration. */
export class TimeSlicer extends TimeSlice {
  constructor(clock: Clock) {
    super(clock, SLICE_MS);
  }

  async run(
    steps: WaitingSteps,
    afterSlice?: (slice: { readonly willWait: boolean }) => Promise<void>,
  ): Promise<void> {
    for (let step = steps.next(); step.done !== true; step = steps.next()) {
      if (step.value === undefined && !this.isSpent()) continue;
      await afterSlice?.({ willWait: step.value !== undefined });
      if (step.value !== undefined) await step.value;
      await this.pause();
    }
  }
}
