// The allowed imports between packages and directories. The lint configuration and tidy both read
// these tables, so each rule is defined once.

export type Layers = Readonly<Record<string, readonly string[]>>;

const basePackages = ["@naru/runtime", "@naru/protocol", "@naru/config", "@naru/connection"];

/** For each workspace package, the workspace packages that it may import. There are no cycles. */
export const packageLayers: Layers = {
  "@naru/runtime": [],
  "@naru/protocol": ["@naru/runtime"],
  "@naru/config": ["@naru/runtime", "@naru/protocol"],
  "@naru/connection": ["@naru/runtime", "@naru/protocol", "@naru/config"],
  "@naru/broker": basePackages,
  "@naru/client": basePackages,
  "@naru/streams": [...basePackages, "@naru/client"],
  "@naru/kafkajs": [...basePackages, "@naru/client"],
  "@naru/listener": [...basePackages, "@naru/client"],
  "@naru/nestjs": [...basePackages, "@naru/client", "@naru/listener"],
  "@naru/monitor": [...basePackages, "@naru/client"],
  "@naru/schema-registry": [...basePackages, "@naru/client"],
  "@naru/console": [
    ...basePackages,
    "@naru/client",
    "@naru/listener",
    "@naru/monitor",
    "@naru/schema-registry",
  ],
  "@naru/testing": [...basePackages, "@naru/broker", "@naru/client", "@naru/schema-registry"],
  "@naru/lab": [...basePackages, "@naru/client", "@naru/monitor"],
  naru: [
    ...basePackages,
    "@naru/broker",
    "@naru/client",
    "@naru/listener",
    "@naru/monitor",
    "@naru/schema-registry",
    "@naru/console",
    "@naru/streams",
    "@naru/testing",
    "@naru/lab",
    "@naru/nestjs",
  ],
};

/**
 * Returns whether a file is in a package's `test` directory. These integration tests may import any
 * workspace package that is listed in `devDependencies`.
 */
export function isInTestDirectory(file: string): boolean {
  return /^packages\/[^/]+\/test\//.test(file);
}

/** Drop-in replacements for another project's package. They use that project's version number. */
export const dropInPackages: readonly string[] = ["@naru/kafkajs"];

/** Packages that install from one tarball. The packages that they import are bundled into them. */
export const selfContainedPackages: readonly string[] = ["@naru/client", "@naru/kafkajs"];

/** Directories that install their own dependencies on first use, and are not workspaces. */
export const onDemandTools: readonly string[] = ["tools/site/generator"];

/** Private directories at the root. They are not published and may import any package. */
export const unrestrictedDirectories: readonly string[] = [
  "harness",
  "conformance",
  "simulator",
  "bench",
  "examples",
  "tools",
];

/** Private directories that `tools` may not import, because they depend on it. */
export const toolsDependents: readonly string[] = ["conformance"];

/** For each directory of `packages/broker/src`, the sibling directories that it may import. */
const brokerLayers: Layers = {
  log: [],
  config: [],
  metadata: [],
  coordinator: ["metadata"],
  security: ["metadata"],
  controller: ["config", "metadata", "security"],
  partition: ["log", "metadata"],
  "share-partition": ["log", "config", "coordinator", "partition"],
  replication: ["log", "metadata", "controller", "partition"],
  network: ["metadata", "security"],
  apis: [
    "log",
    "config",
    "metadata",
    "coordinator",
    "security",
    "controller",
    "partition",
    "share-partition",
    "network",
  ],
  metrics: [
    "log",
    "config",
    "metadata",
    "coordinator",
    "controller",
    "partition",
    "share-partition",
    "replication",
    "network",
  ],
  server: [
    "log",
    "config",
    "metadata",
    "coordinator",
    "security",
    "controller",
    "partition",
    "share-partition",
    "replication",
    "network",
    "apis",
    "metrics",
  ],
};

/**
 * For each directory of `packages/listener/src`, the sibling directories that it may import. "base"
 * stands for `baseFiles`. The other files at the root assemble a listener from these parts.
 */
const listenerLayers: Layers = {
  delivery: [],
  base: ["delivery"],
  scheduling: ["delivery", "base"],
  attempts: ["delivery", "base"],
  membership: ["delivery", "base", "scheduling"],
  batches: ["delivery", "base", "attempts", "scheduling"],
  transactions: ["delivery", "base", "attempts", "scheduling"],
  "retry-topics": ["delivery", "base", "attempts", "scheduling"],
  "dead-letters": ["delivery", "base", "attempts", "retry-topics"],
  share: ["delivery", "base", "attempts", "scheduling", "membership"],
  settings: ["base", "retry-topics", "share"],
  telemetry: ["delivery", "base", "attempts", "membership", "settings"],
  template: ["delivery", "base", "attempts", "transactions", "settings", "telemetry"],
  decorators: ["base", "attempts"],
  workers: ["base", "attempts"],
  stream: ["delivery", "base", "scheduling", "settings"],
  node: ["base", "attempts", "membership", "stream"],
};

/** The files at the root of a layered source directory that its subdirectories may import. */
export const baseFiles: readonly string[] = [
  "backoff",
  "dead-letter-topic-options",
  "delay",
  "events",
  "failure-text",
  "hold-and-reject",
  "listener-batch",
  "listener-context",
  "listener-logger",
  "listener-options",
  "listener-record",
  "listener-scene.fixture",
  "listener-state",
  "ordering-key",
  "retryable-topic-options",
  "rate-limiter",
  "timed-pause",
].map((name) => `packages/listener/src/${name}.ts`);

/** The layers within each package that has them, by the name of its directory. */
export const directoryLayers: Readonly<Record<string, Layers>> = {
  broker: brokerLayers,
  listener: listenerLayers,
};

/** Directories that perform I/O directly. They may import `node:*` and use `process`. */
export const nodeDirectories: readonly string[] = [
  "packages/runtime/src/node",
  "packages/protocol/src/compression",
  "packages/protocol/codegen",
  "packages/monitor/src/node",
  "packages/schema-registry/src/node",
  "packages/streams/src/node",
  "packages/listener/src/node",
  "packages/listener/test/usage",
  "packages/streams/test/usage",
  "packages/nestjs/test/apps",
  "packages/lab/src/node",
  "packages/kafkajs/src/node",
  "packages/kafkajs/types",
  "packages/console",
  "packages/cli",
  ...unrestrictedDirectories,
];

/**
 * Paths that may use the system clock and timers. The rest of `runtime/src/node` imports them from
 * `real-time.ts`, which fake timers do not affect. All other code uses a `Runtime`.
 */
export const clockPaths: readonly string[] = [
  "packages/runtime/src/node/real-time.ts",
  ...unrestrictedDirectories,
];

/** Suffixes of tests that may use real files, sockets and processes, unlike quick tests. */
export const ioTestSuffixes: readonly string[] = [
  ".golden.test.ts",
  ".golden.fixture.ts",
  ".cluster.test.ts",
  ".slow.test.ts",
];

/** Node.js modules that every test may import. */
export const testModules: readonly string[] = ["node:test", "node:assert/strict", "node:util"];
