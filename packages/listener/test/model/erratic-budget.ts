// The model's input is too short to use up a real budget, and every decision of one must be safe.
import { RereadBudget } from "../../src/scheduling/hot-keys/reread-budget.ts";

/** Makes the budget for rereads refuse every third request, until it is disposed. */
export function useErraticBudget(): Disposable {
  // oxlint-disable-next-line typescript/unbound-method -- it is restored, and not called
  const { remainingAt } = RereadBudget.prototype;
  let callCount = 0;

  RereadBudget.prototype.remainingAt = () => (++callCount % 3 === 0 ? 0 : Infinity);
  return { [Symbol.dispose]: () => void (RereadBudget.prototype.remainingAt = remainingAt) };
}
