import { describeThrown } from "@naru/runtime";
import type { Failure } from "./delivery.ts";

/** What is kept of a thrown value. Its causes stand below its own stack, as Java prints them. */
export const failureOf: (thrown: unknown) => Failure = describeThrown;
