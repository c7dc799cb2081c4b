import { describeThrown } from "@naru/runtime";
import type { Failure } from "./delivery.ts";

/** Converts a thrown value to a Failure. Causes are appended to the stack trace, as in Java. */
export const failureOf: (thrown: unknown) => Failure = describeThrown;
