import type { AclBinding, Admin, KafkaOptions } from "@naru/client";
import { messageOf } from "@naru/runtime";
import { restoreCommand } from "../acl/restore-command.ts";
import type { Io } from "../io.ts";
import { serverOf, withKafka, type Services } from "../services.ts";
import { setPassword } from "./change-users.ts";
import { requireUserMechanisms } from "./find-user.ts";
import type { DeleteOptions } from "./user-options.ts";

/**
 * Runs `user delete`. Fails if the user does not exist. The credentials are deleted last, so that
 * the command can be repeated after a failure.
 */
export function deleteUser(options: DeleteOptions, services: Services, io: Io): Promise<number> {
  const { name, keepAcls, commandConfig } = options;

  return withKafka(services, options, async (kafka, settings) => {
    const admin = kafka.admin();
    await requireUserMechanisms(admin, name);

    const connection = { bootstrapServer: options.bootstrapServer, commandConfig };
    const context = { ...services, connection, server: String(serverOf(options, settings)) };
    const printRules = (heading: string, rules: readonly AclBinding[]): void => {
      if (rules.length > 0) io.err(`${heading} These commands restore them:`);
      for (const line of new Set(rules.map((rule) => restoreCommand(rule, context)))) io.out(line);
    };
    // The rules of `User:*` belong to all users.
    if (!keepAcls && name !== "*") await removeAllowRules(admin, name, { settings, printRules });

    await setPassword(admin, name, null);
    io.err(`Deleted user ${name}.`);
    return 0;
  });
}

interface Removal {
  readonly settings: KafkaOptions;
  readonly printRules: (heading: string, rules: readonly AclBinding[]) => void;
}

async function removeAllowRules(
  admin: Admin,
  name: string,
  { settings: { sasl }, printRules }: Removal,
): Promise<void> {
  const filter = { principal: `User:${name}`, permissionType: "allow" } as const;
  let rules: AclBinding[] = [];

  try {
    rules = await admin.describeAcls(filter);
  } catch (error) {
    if (codeOf(error) === "SECURITY_DISABLED") return;
    throw notDeleted(name, error);
  }

  const isSelf = sasl !== undefined && "username" in sasl && sasl.username === name;
  if (isSelf && rules.some(allowsAlterOnCluster)) {
    throw new Error(
      `User ${name} was not deleted, because this command authenticates as ${name}, and would ` +
        "remove its own ALTER rule on the cluster. Run it as another user, or add --keep-acls.",
    );
  }

  try {
    // The response lacks the rules that an earlier attempt of the request removed.
    const removed = [...rules, ...(await admin.deleteAcls([filter])).flat()];
    printRules(`Removed the ALLOW rules of ${name}.`, removed);
  } catch (error) {
    if (codeOf(error) !== "CLUSTER_AUTHORIZATION_FAILED")
      printRules(`The ALLOW rules of ${name} may have been removed.`, rules);
    throw notDeleted(name, error);
  }
}

function allowsAlterOnCluster({ resourceType, operation }: AclBinding): boolean {
  return resourceType === "cluster" && (operation === "alter" || operation === "all");
}

function notDeleted(name: string, cause: unknown): Error {
  const advice =
    codeOf(cause) === "CLUSTER_AUTHORIZATION_FAILED"
      ? "The command requires ALTER on the cluster."
      : "Repeat the command, or add --keep-acls.";
  return new Error(
    `User ${name} was not deleted, because the removal of its ALLOW rules failed. ${messageOf(cause)} ${advice}`,
    { cause },
  );
}

function codeOf(error: unknown): string | undefined {
  return (error as { code?: string }).code;
}
