import type { ToolAdmin } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { scalaOrder, SMALL_SET_SIZE_MAX } from "../framework/scala-order.ts";
import { alterResource } from "./alter-resource.ts";
import type { ChangedConfigs } from "./changed-configs.ts";
import { singular, type EntityType } from "./entities.ts";
import { alterQuotas, isClientQuota, isIpQuota, type QuotaEntitySelector } from "./quotas.ts";
import { alterScram, isScram } from "./scram.ts";

/** Runs --alter for one entity, or for one client of a user. */
export async function alter(
  admin: ToolAdmin,
  { types, names }: QuotaEntitySelector,
  { changes, io }: { readonly changes: ChangedConfigs; readonly io: Io },
): Promise<void> {
  const [type = "topics"] = types;
  const [name = ""] = names;
  if (type === "users" || type === "clients") {
    await alterUserOrClient(admin, { types, names }, changes);
  } else if (type === "ips") {
    const keys = scalaOrder([...changes.added.keys(), ...changes.deleted]);
    const unknown = keys.filter((key) => !isIpQuota(key));
    if (unknown.length > 0)
      throw unexpectedConfigsError("connection quota", "added", [type, unknown.join(",")]);
    await alterQuotas(admin, { types, names }, changes);
  } else {
    await alterResource(admin, { type, name }, changes);
  }

  io.out(
    name === ""
      ? `Completed updating default config for ${type} in the cluster.`
      : `Completed updating config for ${singular(type)} ${name}.`,
  );
}

/** Alters either the quotas of users and clients, or a user's credentials. */
async function alterUserOrClient(
  admin: ToolAdmin,
  { types, names }: QuotaEntitySelector,
  changes: ChangedConfigs,
): Promise<void> {
  const { added, deleted } = changes;
  const keys = [...added.keys()];
  const hasClient = types.includes("clients");
  const isKnown = (key: string): boolean => isClientQuota(key) || (!hasClient && isScram(key));
  const kind = hasClient ? "quota" : "quota and SCRAM credential";
  const type: EntityType = hasClient ? "clients" : "users";
  // List unknown keys before SCRAM mechanisms, as Kafka's tool does.
  const compareScramLast = (a: string, b: string): number =>
    Number(isScram(a)) - Number(isScram(b));

  const invalidAdditions = keys.filter((key) => !isKnown(key)).toSorted(compareScramLast);
  if (invalidAdditions.length > 0) {
    throw unexpectedConfigsError(kind, "added", [
      type,
      hasClient ? formatScalaUnion(invalidAdditions) : formatScalaSet(invalidAdditions),
    ]);
  }

  const invalidDeletions = deleted.filter((key) => !isKnown(key)).toSorted(compareScramLast);
  if (invalidDeletions.length > 0) {
    throw unexpectedConfigsError(kind, "deleted", [
      type,
      formatScalaSet(invalidDeletions, "ArrayBuffer"),
    ]);
  }

  const hasQuota = [...keys, ...deleted].some(isClientQuota);
  if ([...keys, ...deleted].some(isScram)) {
    if (names.includes("")) {
      throw new Error(
        "The use of --entity-default or --user-defaults is not allowed with User SCRAM Credentials " +
          "using --bootstrap-server.",
      );
    }
    if (hasQuota) {
      throw new Error(
        "Cannot alter both quota and SCRAM credential configs simultaneously for 'users' " +
          "using --bootstrap-server.",
      );
    }
  }
  if (hasQuota) await alterQuotas(admin, { types, names }, changes);
  else await alterScram(admin, names[0] ?? "", changes);
}

/** Kafka's tool prints its collections as Scala does. */
function formatScalaSet(keys: readonly string[], name = "Set"): string {
  return `${name}(${keys.join(", ")})`;
}

/** Formats the union of two sets. Scala prints large and small sets differently. */
function formatScalaUnion(keys: readonly string[]): string {
  return formatScalaSet(scalaOrder(keys), keys.length > SMALL_SET_SIZE_MAX ? "HashSet" : "Set");
}

function unexpectedConfigsError(
  kind: string,
  verb: "added" | "deleted",
  [type, unknown]: readonly [EntityType, string],
): Error {
  return new Error(
    `Only ${kind} configs can be ${verb} for '${type}' using --bootstrap-server. ` +
      `Unexpected config names: ${unknown}`,
  );
}
