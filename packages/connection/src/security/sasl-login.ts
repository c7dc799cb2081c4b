import type { SaslOptions } from "../sasl/sasl-options.ts";
import { readJaasConfig, type LoginModule } from "./jaas-config.ts";
import { mskIamLogin } from "./msk-iam-login.ts";
import { oauthLogin } from "./oauth-login.ts";
import { invalidSetting, type SecurityValues } from "./security-configs.ts";

const KAFKA = "org.apache.kafka.common.security";
const AMAZON = "software.amazon.msk.auth.iam";
const IAM_OAUTH_HANDLER = `${AMAZON}.IAMOAuthBearerLoginCallbackHandler`;

/** The Java callback handlers whose behavior is built in. */
const builtInHandlers: ReadonlySet<string> = new Set([
  `${KAFKA}.oauthbearer.OAuthBearerLoginCallbackHandler`,
  `${KAFKA}.oauthbearer.secured.OAuthBearerLoginCallbackHandler`,
  `${AMAZON}.IAMClientCallbackHandler`,
  IAM_OAUTH_HANDLER,
]);

const examples: Readonly<Record<string, string>> = {
  PLAIN: `${KAFKA}.plain.PlainLoginModule required username="..." password="...";`,
  SCRAM: `${KAFKA}.scram.ScramLoginModule required username="..." password="...";`,
  OAUTHBEARER: `${KAFKA}.oauthbearer.OAuthBearerLoginModule required;`,
  AWS_MSK_IAM: `${AMAZON}.IAMLoginModule required;`,
};

/** Converts a Java client's `sasl.*` settings to credentials. Throws a ConfigError if invalid. */
export function saslLogin(values: SecurityValues, warn: (message: string) => void): SaslOptions {
  const mechanism = values.saslMechanism;
  if (mechanism === "GSSAPI") {
    throw invalidSetting(
      "sasl.mechanism",
      "GSSAPI (Kerberos), Kafka's default, is not supported. Set PLAIN or SCRAM-SHA-512.",
    );
  }

  const handlers = handlersOf(values);
  if (mechanism === "AWS_MSK_IAM" || mechanism === "OAUTHBEARER") {
    const { options } = loginModule(values.saslJaasConfig ?? examples[mechanism]!, mechanism);
    const isIam = mechanism === "AWS_MSK_IAM" || handlers.includes(IAM_OAUTH_HANDLER);
    return isIam ? mskIamLogin(options, warn) : oauthLogin(values, options, warn);
  }

  const { className, options } = loginModule(values.saslJaasConfig ?? "", mechanism);
  const [username, password] = [options.get("username"), options.get("password")];
  if (username !== undefined && password !== undefined) return { mechanism, username, password };

  const missing = username === undefined ? "username" : "password";
  throw invalidModule(`${className} has no option named ${missing}`, mechanism);
}

function handlersOf(values: SecurityValues): (string | null)[] {
  const handlers = {
    "sasl.client.callback.handler.class": values.saslClientCallbackHandlerClass,
    "sasl.login.callback.handler.class": values.saslLoginCallbackHandlerClass,
  };
  for (const [key, name] of Object.entries(handlers)) {
    if (name === null || builtInHandlers.has(name)) continue;
    throw invalidSetting(
      key,
      `the Java class ${name} cannot run in Node.js. Set the sasl option in code instead.`,
    );
  }
  return Object.values(handlers);
}

function loginModule(text: string, mechanism: string): LoginModule {
  const module = readJaasConfig(text);
  if ("problem" in module) throw invalidModule(module.problem, mechanism);
  return module;
}

function invalidModule(problem: string, mechanism: string): Error {
  const example = examples[mechanism.replace(/-.*/, "")];
  return invalidSetting("sasl.jaas.config", `${problem}. Expected: ${example}`);
}
