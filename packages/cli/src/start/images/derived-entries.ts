import type { ConfigEntry } from "@naru/config";
import { bitnamiTlsEntries } from "./bitnami-tls.ts";
import { bitnamiUserEntries } from "./bitnami-users.ts";
import { BitnamiVariables } from "./bitnami-variables.ts";
import type { ImageContext } from "./image-context.ts";
import { jaasEntries } from "./jaas-entries.ts";

/** Returns the security settings that a Kafka image derives. The given entries take precedence. */
export async function derivedEntries(
  entries: readonly ConfigEntry[],
  context: ImageContext,
): Promise<ConfigEntry[]> {
  const variables = await BitnamiVariables.read(context);
  const bitnami = [
    ...bitnamiUserEntries(entries, variables),
    ...(await bitnamiTlsEntries(entries, variables, context)),
  ];
  const { unappliedNames } = variables;
  if (unappliedNames.length > 0) {
    context.warn(
      `These variables are not applied: ${unappliedNames.join(", ")}. No listener uses them, a configuration key ` +
        "overrides them, or a user lacks its name or password. Naru never creates Bitnami's default users.",
    );
  }
  return [...bitnami, ...(await jaasEntries([...bitnami, ...entries], context))];
}
