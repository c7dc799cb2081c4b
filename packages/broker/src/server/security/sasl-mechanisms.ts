import { readJaasConfig } from "@naru/connection";
import type { Clock, Logger } from "@naru/runtime";
import type { BrokerConfig } from "../../config/broker-config.ts";
import type { SaslMechanism } from "../../network/listener-security.ts";
import { oauthBearerExchange } from "../../security/sasl/oauth-bearer-exchange.ts";
import { plainExchange } from "../../security/sasl/plain-exchange.ts";
import type { SaslExchange } from "../../security/sasl/sasl-exchange.ts";
import { scramExchange, type ScramServer } from "../../security/sasl/scram-exchange.ts";
import { tokenVerifier } from "./token-verifier.ts";

/** The dependencies of the SASL mechanisms, other than their configuration. */
export interface MechanismContext extends Omit<ScramServer, "mechanism"> {
  readonly clock: Clock;
  readonly logger: Logger;
}

const PACKAGE = "org.apache.kafka.common.security";

/** Kafka's built-in JAAS login modules. Naru reads only their options, and loads no class. */
export const loginModules = {
  plain: `${PACKAGE}.plain.PlainLoginModule`,
  scram: `${PACKAGE}.scram.ScramLoginModule`,
  oauth: `${PACKAGE}.oauthbearer.OAuthBearerLoginModule`,
} as const;

/** Kafka's built-in handlers and validators, whose behaviour Naru implements natively. */
const builtInHandlers = [
  "oauthbearer.OAuthBearerValidatorCallbackHandler",
  "oauthbearer.OAuthBearerLoginCallbackHandler",
  "oauthbearer.DefaultJwtValidator",
  "oauthbearer.BrokerJwtValidator",
  "plain.internals.PlainServerCallbackHandler",
].map((name) => `${PACKAGE}.${name}`);

/** Creates the server side of a SASL mechanism. Throws if it is unsupported or misconfigured. */
export function saslMechanism(
  name: string,
  config: BrokerConfig,
  context: MechanismContext,
): SaslMechanism {
  const reauthMs = config.connectionsMaxReauthMs;
  return {
    exchange: exchangeOf(name, config, context),
    sessionMaxMs: reauthMs > 0 ? reauthMs : Number.POSITIVE_INFINITY,
  };
}

/** Returns the options of `sasl.jaas.config`. Throws for Java classes not built into Kafka. */
export function jaasOptions(config: BrokerConfig): ReadonlyMap<string, string> {
  const {
    saslJaasConfig: text,
    saslServerCallbackHandlerClass,
    saslLoginCallbackHandlerClass,
  } = config;
  const module = text === null ? null : readJaasConfig(text);
  if (module !== null && "problem" in module) {
    throw new Error(
      `sasl.jaas.config: expected one module, as in CLASS required name="value"; but ${module.problem}.`,
    );
  }

  const supportedClasses = [...Object.values(loginModules), ...builtInHandlers];
  for (const name of [
    module?.className,
    saslServerCallbackHandlerClass,
    saslLoginCallbackHandlerClass,
    config.saslOauthbearerJwtValidatorClass,
  ]) {
    if (typeof name !== "string" || supportedClasses.includes(name)) continue;
    throw new Error(
      `Naru cannot load the Java class ${name}. Use one of Kafka's built-in classes.`,
    );
  }

  return module?.options ?? new Map();
}

function exchangeOf(name: string, config: BrokerConfig, context: MechanismContext): SaslExchange {
  const options = jaasOptions(config);
  switch (name) {
    case "PLAIN":
      return plainExchange(plainUsers(options), context.crypto);
    case "SCRAM-SHA-256":
      return scramExchange({ ...context, mechanism: 1 });
    case "SCRAM-SHA-512":
      return scramExchange({ ...context, mechanism: 2 });
    case "OAUTHBEARER":
      return oauthBearerExchange(tokenVerifier(config, context.clock, context.logger));
    default: {
      const found = name === "GSSAPI" ? "GSSAPI (Kerberos, Kafka's default)" : name;
      throw new Error(
        `sasl.enabled.mechanisms: found ${found}, expected SCRAM-SHA-512, SCRAM-SHA-256, PLAIN or OAUTHBEARER.`,
      );
    }
  }
}

function plainUsers(options: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const users = [...options].filter(([key]) => key.startsWith("user_"));
  if (users.length > 0)
    return new Map(users.map(([key, password]) => [key.slice("user_".length), password]));
  throw new Error(
    "PLAIN has no users. Set listener.name.LISTENER.plain.sasl.jaas.config to " +
      `${loginModules.plain} required user_NAME="password"; or name a JAAS file in ` +
      "KAFKA_OPTS and start with --config-from-env.",
  );
}
