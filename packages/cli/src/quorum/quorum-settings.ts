import {
  ACLS_NOT_ENFORCED,
  checkReplacement,
  configResourceTypes,
  hasAuthorizer,
  readControllerSettings,
  readImage,
  type ControllerSettings,
} from "@naru/broker/tools";
import type { PublicAdmin } from "@naru/client/tools";
import { parseProperties } from "@naru/config";
import { messageOf } from "@naru/runtime";
import type { Io } from "../io.ts";
import type { Services } from "../services.ts";
import { quoteArgument } from "../shell.ts";
import type { QuorumDirectory } from "./quorum-directory.ts";
import type { StartOptions } from "./quorum-options.ts";

const MIN_ISR = "min.insync.replicas";
const AUTHORIZER = "authorizer.class.name";
const FILE_BYTES_MAX = 16_777_216;
const ANONYMOUS = "User:ANONYMOUS";
const defaults = { "default.replication.factor": "3", [MIN_ISR]: "2" };

/** The sources of a quorum's settings. */
export interface SettingsContext {
  readonly services: Services;
  readonly io: Io;
  readonly directory: QuorumDirectory;
  /** Kafka properties from --secure and --set. */
  readonly properties: ControllerSettings;
}

/** Returns the effective settings of this machine's controllers. */
export function propertiesOf({ directory, properties }: SettingsContext): ControllerSettings {
  return { ...defaults, ...directory.plan.inherited, ...properties };
}

/** Stores the settings of the controller in `oldPath` as the quorum's defaults. */
export async function inheritSettings(
  context: SettingsContext,
  oldPath: string,
  { allowNoAuthorizer, host }: Pick<StartOptions, "allowNoAuthorizer" | "host">,
): Promise<void> {
  const { services, io, directory, properties: userProperties } = context;
  const storedSettings = readControllerSettings(services.runtime, oldPath);
  const { acls, configs } = await readImage(services.runtime, oldPath);
  const minIsr = configs.of(configResourceTypes.BROKER, "").get(MIN_ISR);
  const oldEntries = Object.entries({
    ...storedSettings,
    ...(minIsr !== undefined && { [MIN_ISR]: minIsr }),
  });
  // A single node needed these to be 1, and the purpose of the migration is to replicate.
  const entries = oldEntries.filter(([key, value]) => !(key in defaults && value === "1"));
  const inherited = Object.fromEntries(entries);

  const replacement = { own: userProperties, allowNoAuthorizer, hasAcls: acls.size > 0 };
  const message = checkReplacement({ ...replacement, inherited: storedSettings && inherited });
  const principals = Array.from(acls.records(), ({ record }) => record.principal);
  checkNodesAuthorized({ ...inherited, ...userProperties }, principals);

  await directory.save({ inherited });
  if (message !== undefined) io.err(message);
  if (host === undefined || entries.length === 0) return;

  const flags = entries.map(
    ([key, value]) => `--set ${quoteArgument(`${key}=${userProperties[key] ?? value}`)}`,
  );
  io.err(`Start the controllers on other machines with: ${flags.join(" ")}`);
}

/** Throws if the authorizer would reject requests between controllers, preventing a quorum. */
function checkNodesAuthorized(settings: ControllerSettings, principals: readonly string[]): void {
  if (!hasAuthorizer(settings) || "listener.security.protocol.map" in settings) return;
  if (settings["allow.everyone.if.no.acl.found"]?.toLowerCase() === "true") return;
  const superUsers = [...principals, ...(settings["super.users"] ?? "").split(";")];
  if (superUsers.some((each) => [ANONYMOUS, "User:*"].includes(each.trim()))) return;
  throw new Error(
    "The cluster uses an authorizer, which would reject the unauthenticated connections between " +
      `the new controllers. Add --secure, or add ${ANONYMOUS} to their super.users with --set.`,
  );
}

/** Throws if a controller last ran with an authorizer, and the settings do not mention one. */
export function checkLastAuthorizer(context: SettingsContext): void {
  const { services, directory, properties } = context;
  const { disk } = services.runtime;
  if (AUTHORIZER in properties || hasAuthorizer(propertiesOf(context))) return;

  const hadAuthorizer = directory.plan.controllers
    .filter(({ state }) => state !== "removed")
    .map((controller) => `${directory.dataDirOf(controller)}.properties`)
    .filter((file) => disk.stat(file) !== undefined)
    .flatMap((file) =>
      parseProperties(new TextDecoder().decode(disk.readWhole(file, FILE_BYTES_MAX))),
    )
    .some(({ key, value }) => key === AUTHORIZER && value.trim() !== "");
  if (!hadAuthorizer) return;

  throw new Error(
    `${directory.path} was last used with an authorizer, and this start has none, so every client ` +
      "could change the cluster. Start with --secure or the previous security settings. To " +
      `disable authorization, start once with --set ${AUTHORIZER}=`,
  );
}

/** Resolves to whether the active controller has an authorizer. */
export async function leaderHasAuthorizer(admin: PublicAdmin): Promise<boolean> {
  try {
    await admin.describeAcls();
    return true;
  } catch (error) {
    if ((error as { code?: string }).code === "SECURITY_DISABLED") return false;
    throw error;
  }
}

/** Warns if a controller has ACLs in its metadata but is about to start without an authorizer. */
export async function warnOfUnenforcedAcls(
  context: SettingsContext,
  dataDir: string,
): Promise<void> {
  if (hasAuthorizer(propertiesOf(context))) return;
  try {
    const { acls } = await readImage(context.services.runtime, dataDir);
    if (acls.size > 0) context.io.err(`Warning: ${ACLS_NOT_ENFORCED}`);
  } catch (error) {
    // Apache Kafka may still be able to read the directory.
    context.io.err(`Could not check whether the cluster has ACLs. ${messageOf(error)}`);
  }
}
