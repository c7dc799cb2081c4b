import { errorByCode, type ApiError } from "@naru/protocol";
import { controllerCalls } from "../../controller/controller-calls.ts";
import { SHARE_VERSION } from "../../metadata/feature-levels.ts";
import type { ApiBroker } from "../api-broker.ts";
import { areShareGroupsEnabled, isShareVersionFinalized } from "../share-groups-enabled.ts";

type Broker = Pick<ApiBroker, "image" | "config" | "controller" | "logger">;

const TIMEOUT_MS = 30_000;

/** The error of the share group APIs at share.version 0. */
export const shareGroupsDisabled: ApiError = {
  error: "UNSUPPORTED_VERSION",
  message: `Share groups are disabled. Enable them with: naru feature upgrade ${SHARE_VERSION}=1`,
};

/**
 * Finalizes share.version when the first share group is created. Until then, the data directory
 * stays readable for Apache Kafka 4.0, which does not know the feature.
 */
export class ShareFeature {
  readonly #broker: Broker;
  #upgrade: Promise<ApiError | undefined> | undefined;

  constructor(broker: Broker) {
    this.#broker = broker;
  }

  /** Whether share groups are enabled, or will be on first use. */
  get isAvailable(): boolean {
    return areShareGroupsEnabled(this.#broker);
  }

  /** Enables share groups if necessary. Returns the error if they remain disabled. */
  async enable(): Promise<ApiError | undefined> {
    if (isShareVersionFinalized(this.#broker)) return undefined;
    if (!this.isAvailable) return shareGroupsDisabled;
    this.#upgrade ??= this.#requestUpgrade().finally(() => {
      this.#upgrade = undefined;
    });
    return this.#upgrade;
  }

  async #requestUpgrade(): Promise<ApiError | undefined> {
    const { controller, logger } = this.#broker;
    const featureUpdates = [{ feature: SHARE_VERSION, maxVersionLevel: 1 }];
    const errorPrefix = "Share groups could not be enabled";

    try {
      const response = await controller.request(controllerCalls.updateFeatures, {
        timeoutMs: TIMEOUT_MS,
        featureUpdates,
      });
      const error = errorByCode(response.errorCode);
      if (error === "NONE") {
        logger.info(`Upgraded ${SHARE_VERSION} to 1 for the first share group.`);
        return undefined;
      }

      const isFatal =
        error === "INVALID_UPDATE_VERSION" || error === "CLUSTER_AUTHORIZATION_FAILED";
      const message = `${errorPrefix}: ${response.errorMessage ?? error}`;
      return { error: isFatal ? "UNSUPPORTED_VERSION" : "COORDINATOR_NOT_AVAILABLE", message };
    } catch (error) {
      return { error: "COORDINATOR_NOT_AVAILABLE", message: `${errorPrefix}: ${String(error)}` };
    }
  }
}
