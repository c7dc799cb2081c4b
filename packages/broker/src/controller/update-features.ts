/**
 * The controller's handling of UpdateFeatures. A level is finalized only if this controller and
 * every registered broker support it. Fenced brokers count too, because they can return at any
 * time.
 *
 * Lowering a level requires an explicit safe or unsafe downgrade. metadata.version cannot be
 * lowered past 30, 32 or 33, because their records would be lost. kraft.version is stored in the
 * log itself rather than in the image, and keeps the value that the data directory was formatted
 * with.
 *
 * A feature that Naru does not support can only be disabled. It can be enabled in a data directory
 * from Apache Kafka. Feature dependencies are not checked: the only one is that
 * eligible.leader.replicas.version requires metadata.version 23, which always holds in Naru.
 */
import { codeOf } from "@naru/protocol";
import type {
  UpdateFeaturesRequestDraft,
  UpdateFeaturesRequestFeatureUpdateKeyDraft,
  UpdateFeaturesResponse,
} from "@naru/protocol/messages/update-features";
import { configResourceTypes } from "../metadata/configs-image.ts";
import {
  ELIGIBLE_LEADER_REPLICAS,
  KRAFT_VERSION,
  METADATA_VERSION,
  isMetadataDowngradeLossy,
  kafkaFeatures,
  supportedFeatureRanges,
} from "../metadata/feature-levels.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { layersOf } from "./controller-step.ts";
import { effectiveText } from "../config/config-layers.ts";

type FeatureUpdate = UpdateFeaturesRequestFeatureUpdateKeyDraft;

const UPGRADE = 1;
const UNSAFE_DOWNGRADE = 3;

/**
 * Upgrades or downgrades finalized features atomically. As in Kafka 4, the `allowDowngrade` flag of
 * version 0 is ignored, so a downgrade must specify its upgrade type.
 */
export function updateFeatures(
  view: ControllerView,
  request: UpdateFeaturesRequestDraft,
): ControllerStep<UpdateFeaturesResponse> {
  // If a feature is listed twice, the last entry wins.
  const updates = [
    ...new Map(request.featureUpdates.map((update) => [update.feature, update])).values(),
  ];
  const problem = updates
    .map((update) => problemOf(view, update))
    .find((found) => found !== undefined);
  if (problem !== undefined) {
    const errorMessage =
      "The update failed for all features since the following feature had an error: " + problem;
    const errorCode = codeOf("INVALID_UPDATE_VERSION");
    return { records: [], response: { throttleTimeMs: 0, errorCode, errorMessage, results: [] } };
  }

  const results = request.featureUpdates.map(({ feature }) => ({
    feature,
    errorCode: codeOf("NONE"),
    errorMessage: "NONE",
  }));
  return {
    records:
      request.validateOnly === true ? [] : updates.flatMap((update) => recordsFor(view, update)),
    response: { throttleTimeMs: 0, errorCode: codeOf("NONE"), errorMessage: null, results },
  };
}

/** Validates one update. Returns Kafka's error message, or undefined if the update is valid. */
function problemOf(view: ControllerView, update: FeatureUpdate): string | undefined {
  const { feature, maxVersionLevel: level, upgradeType = UPGRADE } = update;
  const formatError = (reason: string): string =>
    `Invalid update version ${level} for feature ${feature}. ${reason}`;

  if (upgradeType < UPGRADE || upgradeType > UNSAFE_DOWNGRADE) {
    return formatError("The controller does not support the given upgrade type.");
  }
  if (level < 0) return formatError("A feature version cannot be less than 0.");

  const unsupported = supportProblem(view, feature, level);
  if (unsupported !== undefined) return formatError(unsupported);

  const current = currentLevel(view, feature);
  if (level < current && upgradeType === UPGRADE) {
    return formatError(
      "Can't downgrade the version of this feature without setting the upgrade type to either " +
        "safe or unsafe downgrade.",
    );
  }
  if (level > current && upgradeType !== UPGRADE) {
    return formatError("Can't downgrade to a newer version.");
  }

  if (!kafkaFeatures.has(feature)) return formatError(`Feature ${feature} not found.`);
  return levelChangeProblem(update, current, formatError);
}

/** Applies the checks specific to metadata.version and kraft.version. */
function levelChangeProblem(
  update: FeatureUpdate,
  current: number,
  formatError: (reason: string) => string,
): string | undefined {
  const { feature, maxVersionLevel: level, upgradeType } = update;
  if (feature === METADATA_VERSION && isMetadataDowngradeLossy(current, level)) {
    const reason =
      upgradeType === UNSAFE_DOWNGRADE
        ? "Unsafe metadata downgrade is not supported in this version."
        : "Refusing to perform the requested downgrade because it might delete metadata information.";
    return `Unsupported metadata.version downgrade from ${current} to ${level}. ${reason}`;
  }
  if (feature !== KRAFT_VERSION || level === current) return undefined;
  return level < current
    ? formatError("Can't downgrade the version of this feature.")
    : formatError("Naru cannot change the format of its quorum.");
}

function currentLevel({ image, config }: ControllerView, feature: string): number {
  if (feature === METADATA_VERSION) return image.features.metadataVersion;
  if (feature === KRAFT_VERSION) return config.kraftVersion;
  return image.features.levels.get(feature) ?? 0;
}

/**
 * Returns an error message if this controller or a registered broker does not support the level.
 */
function supportProblem(
  { image, config }: ControllerView,
  feature: string,
  level: number,
): string | undefined {
  const disabledRange = { min: 0, max: 0 };
  const local = unsupportedLevelReason(
    level,
    `Local controller ${config.nodeId}`,
    supportedFeatureRanges.get(feature) ?? disabledRange,
  );
  if (local !== undefined) return local;
  for (const broker of image.brokers.values()) {
    const range = broker.features.find(({ name }) => name === feature) ?? disabledRange;
    const found = unsupportedLevelReason(level, `Broker ${broker.id}`, range);
    if (found !== undefined) return found;
  }
  return undefined;
}

function unsupportedLevelReason(
  level: number,
  nodeLabel: string,
  range: { readonly min: number; readonly max: number },
): string | undefined {
  if (level >= range.min && level <= range.max) return undefined;
  if (range.max === 0) return `${nodeLabel} does not support this feature.`;
  return `${nodeLabel} only supports versions ${range.min}-${range.max}`;
}

function recordsFor(view: ControllerView, update: FeatureUpdate): MetadataRecordDraft[] {
  const { feature: name, maxVersionLevel: featureLevel } = update;
  const current = currentLevel(view, name);
  if (name === KRAFT_VERSION || featureLevel === current) return [];
  const records = [draftRecord("FeatureLevelRecord", 0, { name, featureLevel })];
  if (name === ELIGIBLE_LEADER_REPLICAS && featureLevel > 0) records.push(...minIsrRecords(view));
  return records;
}

/**
 * Returns the records that store a cluster-wide min.insync.replicas and remove per-broker values.
 * ELR requires this. Otherwise, eligibility would depend on the active controller's static
 * configuration.
 */
export function minIsrRecords(view: ControllerView): MetadataRecordDraft[] {
  const { configs } = view.image;
  const key = "min.insync.replicas";
  const resourceType = configResourceTypes.BROKER;
  const record = (resourceName: string, value: string | null): MetadataRecordDraft =>
    draftRecord("ConfigRecord", 0, { resourceType, resourceName, name: key, value });
  const records: MetadataRecordDraft[] = [];
  if (!configs.of(resourceType, "").has(key)) {
    records.push(record("", effectiveText(layersOf(view), key) ?? "1"));
  }
  for (const { type, name } of configs.resources()) {
    if (type === resourceType && name !== "" && configs.of(type, name).has(key)) {
      records.push(record(name, null));
    }
  }
  return records;
}
