import { ConfigError, type ConfigValues } from "@naru/config";
import { oauthConfigs } from "./oauth-configs.ts";
import { saslConfigs } from "./sasl-configs.ts";
import { tlsConfigs } from "./tls-configs.ts";

/** Kafka's keys of TLS and SASL, the same for producers, consumers and admin clients. */
export const securityConfigs = { ...tlsConfigs, ...saslConfigs, ...oauthConfigs } as const;

/** The security settings with their defaults. */
export type SecurityValues = ConfigValues<typeof securityConfigs>;

/** Returns the error for one security setting. */
export function invalidSetting(key: string, problem: string): ConfigError {
  return new ConfigError([{ key, problem: `${key}: ${problem}` }]);
}
