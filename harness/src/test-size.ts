// The one switch for the size of tests. `npm test` is small, `npm run test:slow` is medium, and
// `.ci/run --all` is large. `npm run test:slow` runs every test file that imports this module.

const size = process.env["NARU_TEST_SIZE"] ?? "small";
if (!["small", "medium", "large"].includes(size))
  throw new Error(`NARU_TEST_SIZE is '${size}', expected small, medium or large.`);

/** Returns the value for the size of this run. `large` defaults to `medium`. */
export function bySize<T>(values: { small: T; medium: T; large?: T }): T {
  if (size === "small") return values.small;
  return size === "large" ? (values.large ?? values.medium) : values.medium;
}

/** Returns the first `count` cases in a small run, and all cases otherwise. */
export function sample<const T>(cases: readonly T[], count = 1): readonly T[] {
  return bySize({ small: cases.slice(0, count), medium: cases });
}

/** Options of a test or suite that cannot be made small. A small run skips it. */
export const slow: { readonly skip: string | false } = {
  skip: size === "small" && "it runs with npm run test:slow",
};

/** Options of a test or suite that only a large run includes. */
export const large: { readonly skip: string | false } = {
  skip: size !== "large" && "it runs with --size large",
};
