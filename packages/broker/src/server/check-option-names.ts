import { ConfigError, unknownOptions } from "@naru/config";
import type { BrokerOptions } from "./broker-options.ts";
import type { HookedBrokerOptions } from "./test-hooks.ts";

const optionNames = Object.keys({
  dataDir: true,
  memory: true,
  port: true,
  host: true,
  config: true,
  configEntries: true,
  security: true,
  firstUser: true,
  insecureListen: true,
  logger: true,
  runtime: true,
} satisfies Record<keyof BrokerOptions, true>);

/** These are accepted, but no message suggests them. */
const hookNames = Object.keys({
  testHooks: true,
  controllerLauncher: true,
  hasRandomProducerIds: true,
} satisfies Record<Exclude<keyof HookedBrokerOptions, keyof BrokerOptions>, true>);

/** Throws a ConfigError that lists the options that the function `source` does not take. */
export function checkOptionNames(
  source: string,
  options: BrokerOptions,
  otherNames: readonly string[] = [],
): void {
  const problems = unknownOptions(source, options, [...optionNames, ...otherNames]).filter(
    ({ key }) => !hookNames.includes(key),
  );
  if (problems.length > 0) throw new ConfigError(problems);
}
