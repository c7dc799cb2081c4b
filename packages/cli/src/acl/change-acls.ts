import { isCidr, METADATA_VERSION, METADATA_VERSION_CIDR_ACLS } from "@naru/broker/tools";
import type { AclBinding, Admin } from "@naru/client";
import { metadataVersionOf } from "../feature/metadata-version.ts";
import type { Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import type { AclOptions, RemoveOptions } from "./acl-options.ts";
import { bindingsOf } from "./acl-arguments.ts";
import { printAcls } from "./list-acls.ts";

/** Runs `acl allow` and prints the created ACLs. */
export async function allow(options: AclOptions, services: Services, io: Io): Promise<number> {
  printAcls(await create(bindingsOf(options, "allow"), options, services), io);
  if (options.consume.length > 0 && options.group.length === 0)
    io.err("Consumers in a group also need access to the group. Add --group GROUP.");
  return 0;
}

/** Runs `acl deny` and prints the created ACLs. */
export async function deny(options: AclOptions, services: Services, io: Io): Promise<number> {
  printAcls(await create(bindingsOf(options, "deny"), options, services), io);
  return 0;
}

/** Runs `acl remove`. Fails if no ACL matched, because the user's access is then unchanged. */
export async function remove(options: RemoveOptions, services: Services, io: Io): Promise<number> {
  const acls = bindingsOf(options, options.deny ? "deny" : "allow");
  const removed = (
    await withKafka(services, options, (kafka) => kafka.admin().deleteAcls(acls))
  ).flat();
  if (removed.length === 0)
    throw new Error(
      `No ACL matches these options. Run 'naru acl list ${options.user}' to list the user's ACLs.`,
    );
  io.err("Removed:");
  printAcls(removed, io);
  return 0;
}

async function create(
  acls: AclBinding[],
  options: AclOptions,
  services: Services,
): Promise<AclBinding[]> {
  await withKafka(services, options, async (kafka) => {
    const admin = kafka.admin();
    if (isCidr(options.host ?? "")) await checkCidrSupport(admin, services.commandName);
    await admin.createAcls(acls);
  });
  return acls;
}

/** Brokers before Kafka 4.4 would store a range without an error, and never match it. */
async function checkCidrSupport(admin: Admin, commandName: string): Promise<void> {
  if ((await metadataVersionOf(admin)) >= METADATA_VERSION_CIDR_ACLS) return;
  throw new Error(
    `--host: a CIDR range requires ${METADATA_VERSION} ${METADATA_VERSION_CIDR_ACLS}, which Apache ` +
      "Kafka 4.3 and earlier do not support. To enable it permanently, run: " +
      `${commandName} feature upgrade ${METADATA_VERSION}=${METADATA_VERSION_CIDR_ACLS}`,
  );
}
