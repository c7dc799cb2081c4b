import type { CopyWriter } from "./copy-writer.ts";
import type { Copy, Delivery } from "./delivery.ts";
import type { Process, Verdict } from "./work-queue.ts";

/** Calls the user's code once for a delivery. What it throws, or its promise, is a failed try. */
export type Call = (delivery: Delivery) => unknown;

/** What becomes of a delivery whose try has failed: tried in place, sent on, stopped, skipped. */
export type Fate = Verdict | Copy;

/**
 * Says what becomes of failures. It sends nothing itself: a copy that it returns is written for it,
 * in a transaction where the listener has them.
 */
export interface FailurePolicy {
  failed(delivery: Delivery, thrown: unknown): Fate | Promise<Fate>;
}

/** Works on a delivery: one try, and after a failure what the policy says. */
export function tries(call: Call, policy: FailurePolicy, copies: CopyWriter): Process {
  const failed = async (delivery: Delivery, thrown: unknown): Promise<Verdict> => {
    // It comes again, here or at another member: a copy would be one more.
    if (delivery.isAbandoned) return "stop";
    const fate = await policy.failed(delivery, thrown);
    return isCopy(fate) ? copies.write(delivery, fate) : fate;
  };
  const end = async (delivery: Delivery, result: PromiseLike<unknown>): Promise<Verdict> => {
    try {
      await result;
      return "done";
    } catch (error) {
      return failed(delivery, error);
    }
  };
  return (delivery) => {
    if (isCopy(delivery.fate)) return copies.write(delivery, delivery.fate);
    delivery.beginTry();
    try {
      const result = call(delivery);
      return isPromise(result) ? end(delivery, result) : "done";
    } catch (error) {
      return failed(delivery, error);
    }
  };
}

export function isCopy(fate: Fate | undefined): fate is Copy {
  return typeof fate === "object" && "record" in fate;
}

function isPromise(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as Partial<PromiseLike<unknown>> | null | undefined)?.then === "function";
}
