import { ConfigError, type ConfigValues } from "@naru/config";
import { oauthConfigs } from "./oauth-configs.ts";
import { saslConfigs } from "./sasl-configs.ts";
import { tlsConfigs } from "./tls-configs.ts";

/** The TLS and SASL settings that producers, consumers and admin clients share. */
export const securityConfigs = { ...tlsConfigs, ...saslConfigs, ...oauthConfigs } as const;

/** The security settings with their defaults. */
export type SecurityValues = ConfigValues<typeof securityConfigs>;

/** Returns the error for one security setting. */
export function invalidSetting(key: string, problem: string): ConfigError {
  return new ConfigError([{ key, problem: `${key}: ${problem}` }]);
}
