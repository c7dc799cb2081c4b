import { advise, type Logger } from "@naru/runtime";
import { isHold, isReject } from "../hold-and-reject.ts";

/** Receives the value that a handler has returned. */
export type ResultCheck = (result: unknown) => void;

/** Returns a check that warns of a `Hold` or a `Reject` that was returned instead of thrown. */
export function returnedErrorCheck(logger: Logger): ResultCheck {
  const owner = { logger };
  return (result) => {
    if (!isHold(result) && !isReject(result)) return;

    const name = isHold(result) ? "Hold" : "Reject";
    advise(
      owner,
      "NARU_HOLD_OR_REJECT_RETURNED",
      `listener: a handler returned a ${name}, so the call counts as successful. A ${name} takes ` +
        `effect only if it is thrown. Write "throw new ${name}(...)" instead of "return".`,
      { subject: name },
    );
  };
}
