import { resolveList, resolveValue } from "./placeholders.ts";
import { matchesProfiles } from "./profile-expression.ts";
import {
  findFirst,
  invalidProperty,
  relaxedName,
  type Environment,
  type PropertySource,
  type Sources,
  type SpringProperty,
  type Warn,
} from "./property-source.ts";

const ON_PROFILE = "spring.config.activate.on-profile";
const ON_PLATFORM = "spring.config.activate.on-cloud-platform";

/** Spring Boot's cloud platforms, in the order in which it detects them. */
const platforms: Readonly<Record<string, (env: Environment) => boolean>> = {
  cloudfoundry: (env) => has(env, "VCAP_APPLICATION") || has(env, "VCAP_SERVICES"),
  heroku: (env) => has(env, "DYNO"),
  sap: (env) => has(env, "HC_LANDSCAPE"),
  nomad: (env) => has(env, "NOMAD_ALLOC_ID"),
  kubernetes: (env) =>
    Object.keys(env).some(
      (name) => name.endsWith("_SERVICE_HOST") && has(env, name.replace(/HOST$/, "PORT")),
    ),
  azureappservice: (env) =>
    ["SITE_NAME", "INSTANCE_ID", "RESOURCE_GROUP", "SKU"].every((name) =>
      has(env, `WEBSITE_${name}`),
    ),
  awsecs: (env) => env["AWS_EXECUTION_ENV"]?.startsWith("AWS_ECS") ?? false,
  none: () => true,
};

/** The facts that decide whether a document applies. */
export interface Activation {
  readonly env: Environment;
  /** Undefined while the profiles are being determined. */
  readonly profiles: readonly string[] | undefined;
  /** For placeholders and `spring.main.cloud-platform`. */
  readonly sources: Sources;
}

/** Returns a document's profile condition. `spring.profiles` is the form before Spring Boot 2.4. */
export function profileCondition(document: PropertySource): SpringProperty | undefined {
  const condition = document.findList(ON_PROFILE) ?? document.findList("spring.profiles");
  return condition?.value === "" ? undefined : condition;
}

/** Whether a document applies. Throws a ConfigError for a condition that cannot be evaluated. */
export function isActive(document: PropertySource, activation: Activation): boolean {
  return isOnPlatform(document, activation) && isOnProfile(document, activation);
}

/** Warns of a misspelled condition. Spring ignores it, and applies the document everywhere. */
export function checkConditionNames({ properties }: PropertySource, warn: Warn): void {
  const unknown = properties.find(({ name }) =>
    /^spring\.config\.activate(?!\.(?:onprofile(?:\.\d+)?|oncloudplatform)$)/.test(
      relaxedName(name),
    ),
  );
  if (unknown === undefined || unknown.value === "") return;
  warn(
    unknown,
    `unknown condition, which does not restrict the document. Use ${ON_PROFILE} or ${ON_PLATFORM}.`,
  );
}

function isOnProfile(document: PropertySource, { profiles, sources }: Activation): boolean {
  const condition = profileCondition(document);
  if (condition === undefined) return true;
  if (profiles === undefined) return false;
  const matches = resolveList(condition, sources).map((each) => matchesProfiles(each, profiles));
  if (!matches.includes(undefined)) return matches.length === 0 || matches.includes(true);
  throw invalidProperty(
    condition,
    `malformed profile expression '${condition.value}'. Use parentheses to combine & and |.`,
  );
}

function isOnPlatform(document: PropertySource, { env, sources }: Activation): boolean {
  const requiredPlatform = platformIn(document.find(ON_PLATFORM), sources);
  if (requiredPlatform === undefined) return true;
  const enforced = platformIn(findFirst(sources, "spring.main.cloud-platform"), sources);
  return (
    requiredPlatform === (enforced ?? Object.keys(platforms).find((name) => platforms[name]!(env)))
  );
}

function platformIn(property: SpringProperty | undefined, sources: Sources): string | undefined {
  if (property === undefined) return undefined;
  const name = relaxedName(resolveValue(property, sources));
  if (name === "") return undefined;
  if (Object.hasOwn(platforms, name)) return name;
  const known = Object.keys(platforms).join(", ");
  throw invalidProperty(
    property,
    `unknown cloud platform '${property.value}'. Use one of ${known}.`,
  );
}

function has(env: Environment, name: string): boolean {
  return env[name] !== undefined;
}
