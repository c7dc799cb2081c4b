import { apiCall, apiVersionsCall, SOFTWARE } from "@naru/connection";
import { apis } from "@naru/protocol";
import {
  decodeUpdateFeaturesResponse,
  encodeUpdateFeaturesRequest,
  type UpdateFeaturesRequestDraft,
} from "@naru/protocol/messages/update-features";
import type { Cluster } from "../cluster/cluster.ts";
import { requestAt } from "./calls/routing.ts";
import { outcomeOf, throwIfFailed } from "./outcome.ts";

const updateFeaturesCall = apiCall(
  apis.UpdateFeatures,
  (writer, request: UpdateFeaturesRequestDraft, version) => {
    // Version 0 has a flag for safe downgrades instead of the type, and rejects any other type.
    const featureUpdates = request.featureUpdates.map((update) =>
      version === 0 && update.upgradeType === updateTypes["safe-downgrade"]
        ? { ...update, upgradeType: undefined, allowDowngrade: true }
        : update,
    );
    encodeUpdateFeaturesRequest(writer, { ...request, featureUpdates }, version);
  },
  decodeUpdateFeaturesResponse,
);

/** A cluster feature, with the levels that the broker supports and the finalized level. */
export interface FeatureDescription {
  readonly name: string;
  readonly supportedMin: number;
  readonly supportedMax: number;
  /** 0 if the feature is disabled. */
  readonly finalizedLevel: number;
}

/** The cluster's features and their levels. */
export interface ClusterFeatures {
  /** The features, sorted by name. */
  readonly features: readonly FeatureDescription[];
  /** Increases as the cluster's metadata changes. -1 if the broker does not know it. */
  readonly epoch: number;
}

/** Returns the supported features of one broker and the cluster's finalized levels. */
export async function describeFeatures(
  cluster: Cluster,
  nodeId?: number,
): Promise<ClusterFeatures> {
  const response =
    nodeId === undefined
      ? await cluster.requestAny(apiVersionsCall, SOFTWARE)
      : await cluster.requestNode(nodeId, apiVersionsCall, SOFTWARE);
  throwIfFailed("features", outcomeOf("features", response.errorCode, null));

  const finalized = new Map(
    response.finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel]),
  );
  const features = response.supportedFeatures.map(({ name, minVersion, maxVersion }) => ({
    name,
    supportedMin: minVersion,
    supportedMax: maxVersion,
    finalizedLevel: finalized.get(name) ?? 0,
  }));

  return {
    features: features.toSorted((a, b) => (a.name < b.name ? -1 : 1)),
    epoch: response.finalizedFeaturesEpoch,
  };
}

/** The wire values of upgrade types. An unsafe downgrade may lose metadata. */
const updateTypes = { upgrade: 1, "safe-downgrade": 2, "unsafe-downgrade": 3 } as const;

/** A change of a feature's finalized level. */
export interface FeatureUpdate {
  readonly name: string;
  readonly level: number;
  readonly type: keyof typeof updateTypes;
}

/** Updates feature levels atomically. Throws with the controller's error message on failure. */
export async function updateFeatures(
  cluster: Cluster,
  nodeId: number,
  updates: readonly FeatureUpdate[],
  options: { validateOnly?: boolean; timeoutMs?: number } = {},
): Promise<void> {
  const response = await requestAt(cluster, nodeId, updateFeaturesCall, {
    timeoutMs: options.timeoutMs ?? TIMEOUT_MS,
    featureUpdates: updates.map(({ name, level, type }) => ({
      feature: name,
      maxVersionLevel: level,
      upgradeType: updateTypes[type],
    })),
    validateOnly: options.validateOnly ?? false,
  });

  // Kafka 3 brokers return an error for each feature.
  const failed = response.results.find(({ errorCode }) => errorCode !== 0) ?? response;
  const { errorCode, errorMessage } = response.errorCode === 0 ? failed : response;
  throwIfFailed("features", outcomeOf("features", errorCode, errorMessage));
}

const TIMEOUT_MS = 60_000;
