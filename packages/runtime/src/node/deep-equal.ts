import { isDeepStrictEqual } from "node:util";

/** Compares two values as `assert.deepStrictEqual` does. */
export const isDeepEqual: (a: unknown, b: unknown) => boolean = isDeepStrictEqual;
