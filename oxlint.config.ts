// Lint rules. `npm run check:lint` runs them with types; a finding of any kind fails the check.
// Which folder may import what, and which may use the clock, is in tools/tidy/import-rules.ts.
import { defineConfig } from "oxlint";
import { importOverrides, takeRuntime } from "./tools/lint-imports.ts";
import { clockPlaces, nodeFolders, realTestSuffixes } from "./tools/tidy/import-rules.ts";

const clockGlobals = ["Date", "performance", "setTimeout", "setInterval", "setImmediate"];
const chanceGlobals = ["crypto"];
const worldGlobals = ["process", "fetch", "WebSocket", "Worker"];
// An alias of any of the above.
const aliasGlobals = ["globalThis", "global"];

const runtimeProperties = [
  { object: "Math", property: "random", message: takeRuntime },
  { object: "AbortSignal", property: "timeout", message: takeRuntime },
];
/** Where Node 20 is served; the build (`lib` in tsconfig.base.json) refuses the rest of ES2024. */
const clientPackages =
  "packages/{runtime,protocol,config,connection,client,streams,kafkajs,listener,nestjs}/**";
const newerThanNode20 = [
  { object: "Promise", property: "withResolvers", instead: "deferred" },
  { object: "Map", property: "groupBy", instead: "groupBy" },
  { object: "Object", property: "groupBy", instead: "groupBy" },
].map(({ instead, ...banned }) => ({
  ...banned,
  message: `Node 20 lacks it: take \`${instead}\` of @naru/runtime.`,
}));

type Restriction = ["error", { globals: { name: string; message: string }[] }];

function restrict(...names: string[]): Restriction {
  return ["error", { globals: names.map((name) => ({ name, message: takeRuntime })) }];
}

const clockAndChance = [...clockGlobals, ...chanceGlobals, ...aliasGlobals];
const inside = (place: string): string => (place.endsWith(".ts") ? place : `${place}/**`);
const realTests = realTestSuffixes.map((suffix) => `**/*${suffix}`);

export default defineConfig({
  plugins: ["typescript", "oxc", "import", "unicorn", "promise", "node"],
  categories: { correctness: "error", suspicious: "error" },
  options: { typeAware: true, denyWarnings: true, reportUnusedDisableDirectives: "error" },
  ignorePatterns: ["**/dist/**", "**/generated/**", "**/testdata/**"],
  rules: {
    "typescript/no-floating-promises": [
      "error",
      {
        allowForKnownSafeCalls: [
          { from: "package", package: "node:test", name: ["test", "it", "describe", "suite"] },
        ],
      },
    ],
    "typescript/no-misused-promises": "error",
    "typescript/switch-exhaustiveness-check": [
      "error",
      { considerDefaultExhaustiveForUnions: true },
    ],
    "typescript/explicit-module-boundary-types": "error",
    "typescript/no-explicit-any": "error",
    // A type in the wrong file makes a circle, too.
    "import/no-cycle": ["error", { ignoreTypes: false }],
    "eslint/eqeqeq": "error",
    "eslint/prefer-const": "error",
    "eslint/no-console": "error",
    "eslint/max-lines": ["error", { max: 500 }],
    "eslint/max-lines-per-function": ["error", { max: 70 }],
    "eslint/max-params": ["error", { max: 4 }],
    "eslint/complexity": ["error", { max: 12 }],
    "eslint/no-restricted-globals": restrict(...clockAndChance, ...worldGlobals),
    "eslint/no-restricted-properties": ["error", ...runtimeProperties],

    // It contradicts an exhaustive switch.
    "typescript/consistent-return": "off",
    // Codecs and tables narrow by what they have just checked.
    "typescript/no-unsafe-type-assertion": "off",
    // Sorting an array of one's own in place is clear and allocates nothing.
    "unicorn/no-array-sort": "off",
    "unicorn/no-array-reverse": "off",
    // Matters of taste in which this code does not take part.
    "eslint/no-shadow": "off",
    "eslint/no-underscore-dangle": "off",
    "eslint/no-useless-concat": "off",
    "import/no-named-as-default-member": "off",
    "import/no-unassigned-import": "off",
    "promise/always-return": "off",
    "promise/no-callback-in-promise": "off",
    "unicorn/consistent-function-scoping": "off",
    "unicorn/prefer-add-event-listener": "off",
  },
  overrides: [
    {
      files: [clientPackages],
      rules: {
        "eslint/no-restricted-properties": ["error", ...runtimeProperties, ...newerThanNode20],
      },
    },
    {
      files: nodeFolders.map(inside),
      rules: {
        "eslint/no-restricted-globals": restrict(...clockAndChance),
        "eslint/no-console": "off",
      },
    },
    {
      files: [...clockPlaces.map(inside), ...realTests],
      rules: {
        "eslint/no-restricted-globals": "off",
        "eslint/no-restricted-properties": "off",
      },
    },
    {
      // The body of a `describe` is one function; it is as long as its file may be.
      files: ["**/*.test.ts"],
      rules: { "eslint/max-lines-per-function": "off" },
    },
    {
      // A module of NestJS is a class without a body.
      files: ["packages/nestjs/test/apps/**", "examples/nestjs-kafkajs/**"],
      rules: { "typescript/no-extraneous-class": "off" },
    },
    {
      // KafkaJS's types have `any`, and programs that were written for them need it.
      files: ["packages/kafkajs/types/**"],
      rules: { "typescript/no-explicit-any": "off" },
    },
    {
      // These programs test the types that the compiler infers.
      files: ["conformance/programs/types/**"],
      rules: { "typescript/explicit-module-boundary-types": "off" },
    },
    ...importOverrides,
  ],
});
