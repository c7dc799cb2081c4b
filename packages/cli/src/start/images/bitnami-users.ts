import { ConfigError, type ConfigEntry } from "@naru/config";
import type { BitnamiVariables } from "./bitnami-variables.ts";
import { Settings, type Listener } from "./image-context.ts";
import { formatLoginModule, loginModuleOf } from "./jaas-file.ts";

type Role = Listener["role"];

interface Users {
  readonly variables: readonly [users: string, passwords: string];
  readonly passwords: readonly (readonly [user: string, password: string])[];
}

type UsersByRole = Readonly<Record<Role, Users | undefined>>;

const DEFAULT_MECHANISMS = "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512";
const SCRAM_USERS = "naru.scram.initial.users";

/**
 * Returns the settings for the users in Bitnami's variables. A user exists only if both its name
 * and its password are set, because Bitnami's defaults are public.
 */
export function bitnamiUserEntries(
  entries: readonly ConfigEntry[],
  variables: BitnamiVariables,
): ConfigEntry[] {
  const users: UsersByRole = {
    client:
      clientUsers(variables, ["KAFKA_CLIENT_USERS", "KAFKA_CLIENT_PASSWORDS"]) ??
      clientUsers(variables, ["KAFKA_BROKER_USER", "KAFKA_BROKER_PASSWORD"]),
    "inter-broker": nodeUser(variables, "KAFKA_INTER_BROKER"),
    controller: nodeUser(variables, "KAFKA_CONTROLLER"),
  };
  const source = Object.values(users).find((found) => found !== undefined)?.variables[0];
  if (source === undefined) return [];
  const defaults = defaultMechanisms(new Settings(entries), source);
  const settings = new Settings([...defaults, ...entries]);
  const apply = (groups: readonly (Users | undefined)[]): Users["passwords"] => {
    variables.markApplied(...groups.flatMap((group) => group?.variables ?? []));
    return groups.flatMap((group) => group?.passwords ?? []);
  };

  const logins = settings
    .missingLoginModules()
    .flatMap(({ listener: { role }, mechanism, key }) => {
      const className = mechanism === "OAUTHBEARER" ? undefined : loginModuleOf(mechanism);
      if (className === undefined) return [];
      const options = new Map<string, string>();
      for (const [user, password] of apply(role === "client" ? [] : [users[role]]))
        options.set("username", user).set("password", password);
      if (mechanism === "PLAIN") {
        for (const [user, password] of apply(acceptedBy(role, users)))
          options.set(`user_${user}`, password);
        if (options.size === 0) return [];
      }
      return { key, value: formatLoginModule({ className, options }), source };
    });
  const scram = settings.get(SCRAM_USERS) === undefined ? apply(scramUsers(settings, users)) : [];
  const value = JSON.stringify(Object.fromEntries(scram));
  return [
    ...defaults,
    ...logins,
    ...(scram.length === 0 ? [] : [{ key: SCRAM_USERS, value, source }]),
  ];
}

function acceptedBy(role: Role, users: UsersByRole): (Users | undefined)[] {
  return role === "inter-broker" ? [users.client, users[role]] : [users[role]];
}

/**
 * Selects the SCRAM users to create. They are valid on every listener, so a node's user is created
 * only if that node authenticates with SCRAM.
 */
function scramUsers(settings: Settings, users: UsersByRole): (Users | undefined)[] {
  const isScram = (mechanism: string): boolean => mechanism.startsWith("SCRAM-");
  const listeners = settings.listeners.filter((listener) =>
    settings.mechanismsOf(listener).some(isScram),
  );
  const uses = (role: Role, key: string): boolean =>
    listeners.some((listener) => listener.role === role) && settings.list(key).some(isScram);
  return [
    listeners.length > 0 ? users.client : undefined,
    uses("inter-broker", "sasl.mechanism.inter.broker.protocol")
      ? users["inter-broker"]
      : undefined,
    uses("controller", "sasl.mechanism.controller.protocol") ? users.controller : undefined,
  ];
}

function defaultMechanisms(settings: Settings, source: string): ConfigEntry[] {
  const listeners = settings.listeners.filter(({ protocol }) => protocol.startsWith("SASL_"));
  if (listeners.length === 0) return [];
  const value = settings.get("sasl.mechanism.controller.protocol");
  return [
    { key: "sasl.enabled.mechanisms", value: DEFAULT_MECHANISMS, source },
    ...listeners.flatMap(({ name, role }) =>
      role === "controller" && value !== undefined
        ? { key: `listener.name.${name}.sasl.enabled.mechanisms`, value, source }
        : [],
    ),
  ];
}

function clientUsers(bitnami: BitnamiVariables, variables: Users["variables"]): Users | undefined {
  const [names, passwords] = variables.map((name) => bitnami.get(name)?.match(/[^,;\s]+/g));
  if (!names || !passwords) return undefined;
  if (names.length === passwords.length)
    return { variables, passwords: names.map((name, index) => [name, passwords[index]!]) };
  const [key, source] = variables;
  const problem =
    `Expected one password for each of the ${names.length} users in ${key}, found ${passwords.length}. ` +
    "Commas, semicolons and spaces separate passwords.";
  throw new ConfigError([{ key, source, problem }]);
}

function nodeUser(bitnami: BitnamiVariables, prefix: string): Users | undefined {
  const variables = [`${prefix}_USER`, `${prefix}_PASSWORD`] as const;
  const [name, password] = variables.map((variable) => bitnami.get(variable));
  if (name === undefined || password === undefined) return undefined;
  return { variables, passwords: [[name, password]] };
}
