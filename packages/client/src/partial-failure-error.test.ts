import assert from "node:assert/strict";
import { test } from "node:test";
import { ProtocolError } from "@naru/protocol";
import { PartialFailureError } from "./partial-failure-error.ts";
import { TransactionError } from "./transactions/transaction-error.ts";

test("PartialFailureError derives its fatal and abortable flags from its transaction errors", () => {
  const failedWith = (cause: Error): PartialFailureError => {
    const failures = new Map([[0, new TransactionError("open", cause)]]);
    return new PartialFailureError("records were not sent", 2, failures);
  };
  const fenced = failedWith(new ProtocolError("PRODUCER_FENCED"));
  assert.deepEqual([fenced.fatal, fenced.abortable], [true, false]);
  const tooLarge = failedWith(new ProtocolError("MESSAGE_TOO_LARGE"));
  assert.deepEqual([tooLarge.fatal, tooLarge.abortable], [false, true]);
});
