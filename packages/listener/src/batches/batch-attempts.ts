import type { CopyWriter } from "../delivery/copy-writer.ts";
import {
  failuresOf,
  whatIsLeft,
  type FailedRecord,
  type RecordsCall,
} from "../delivery/failed-records.ts";
import { isCopy, type FailurePolicy } from "../delivery/tries.ts";
import type { Process, Verdict } from "../delivery/work-queue.ts";

/**
 * Works on a batch. When it has failed, wholly or in part, each of those records goes its own way:
 * what is tried in place comes alone, one after the other.
 */
export function batchTries(call: RecordsCall, policy: FailurePolicy, copies: CopyWriter): Process {
  const judge = async ({ delivery, thrown }: FailedRecord): Promise<Verdict> => {
    const fate = await policy.failed(delivery, thrown);
    return isCopy(fate) ? copies.write(delivery, fate) : fate;
  };
  return async (delivery) => {
    if (isCopy(delivery.fate)) return copies.write(delivery, delivery.fate);
    delivery.beginTry();
    const failed = await failuresOf(call, delivery);
    if (delivery.isAbandoned) return "stop";
    const judged = failed.map(async (each) => {
      return { delivery: each.delivery, verdict: await judge(each) };
    });
    return whatIsLeft(delivery, await Promise.all(judged));
  };
}
