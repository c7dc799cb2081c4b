import { METADATA_VERSION, metadataVersions } from "@naru/broker/tools";
import { ToolAdmin, type FeatureUpdate } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { withCluster, type Services } from "../services.ts";
import type { DowngradeOptions, UpgradeOptions } from "./feature-options.ts";

type RequestedLevel = Pick<FeatureUpdate, "name" | "level">;

/** The differences between `feature upgrade` and `feature downgrade`. */
interface Change {
  readonly command: string;
  readonly type: FeatureUpdate["type"];
  readonly pastTense: string;
  /** The opposite command. */
  readonly oppositeCommand: string;
}

/** Runs `feature upgrade`. Returns 0 if all features were upgraded. */
export function upgradeFeatures(
  options: UpgradeOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const change = {
    command: "feature upgrade",
    type: "upgrade",
    pastTense: "upgraded",
    oppositeCommand: "feature downgrade",
  } as const;
  return changeLevels(change, options, { services, io });
}

/** Runs `feature downgrade`. Returns 0 if all features were downgraded. */
export function downgradeFeatures(
  options: DowngradeOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const type = options.unsafe ? "unsafe-downgrade" : "safe-downgrade";
  const change = {
    command: "feature downgrade",
    type,
    pastTense: "downgraded",
    oppositeCommand: "feature upgrade",
  } as const;
  return changeLevels(change, options, { services, io });
}

async function changeLevels(
  { command, type, pastTense, oppositeCommand }: Change,
  options: UpgradeOptions,
  { services, io }: { readonly services: Services; readonly io: Io },
): Promise<number> {
  const requested = levelsOf(options.levels);
  if (typeof requested === "string") {
    io.err(`${command}: ${requested}`);
    return 1;
  }

  const updates = requested.map((level) => ({ ...level, type }));
  try {
    await withCluster(services, options, (cluster) =>
      new ToolAdmin(cluster).updateFeatures(updates, { validateOnly: options.dryRun }),
    );
  } catch (error) {
    const isRejected =
      error instanceof Error && "code" in error && error.code === "INVALID_UPDATE_VERSION";
    if (!isRejected) throw error;

    io.err(`${command}: ${withFullStop(error.message)} No changes were made.`);
    const isWrongDirection = error.message.includes("Can't downgrade");
    const hint = isWrongDirection
      ? `Use 'naru ${oppositeCommand}' to change the level in that direction. `
      : "";
    io.err(`${hint}Run 'naru feature describe' to list the supported levels.`);
    return 1;
  }

  for (const { name, level } of requested) {
    io.out(`${name} ${options.dryRun ? "can be" : "was"} ${pastTense} to ${level}.`);
  }
  return 0;
}

/** Parses the requested feature levels, or returns an error message. */
function levelsOf(args: readonly string[]): readonly RequestedLevel[] | string {
  const requested: RequestedLevel[] = [];
  for (const arg of args) {
    const level = levelOf(arg);
    if (typeof level === "string") return level;
    if (requested.some(({ name }) => name === level.name)) {
      return `${level.name} is specified twice. Specify one level per feature.`;
    }
    requested.push(level);
  }
  return requested;
}

/** Parses `metadata.version=30` or `metadata.version=4.3`, or returns an error message. */
function levelOf(arg: string): RequestedLevel | string {
  const equals = arg.indexOf("=");
  const name = arg.slice(0, equals).trim();
  const text = arg.slice(equals + 1).trim();
  if (equals >= 1 && /^\d{1,4}$/.test(text)) return { name, level: Number(text) };
  const level = equals >= 1 && name === METADATA_VERSION ? levelOfRelease(text) : undefined;
  if (level !== undefined) return { name, level };
  return `found '${arg}', expected FEATURE=LEVEL, such as metadata.version=30 or metadata.version=4.3.`;
}

/** Returns the highest metadata.version level of a Kafka release. */
function levelOfRelease(release: string): number | undefined {
  const levels = Object.entries(metadataVersions)
    .filter(([, name]) => name === release || name.startsWith(`${release}-`))
    .map(([level]) => Number(level));
  return levels.at(-1);
}

/** Adds a full stop, which some controller error messages lack. */
function withFullStop(text: string): string {
  return text.endsWith(".") ? text : `${text}.`;
}
