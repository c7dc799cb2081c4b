/**
 * The controller's handling of IncrementalAlterConfigs and AlterConfigs. The changes to one
 * resource are atomic. Unchanged values are not written. The controller applies the validation that
 * all records must pass. A broker validates changes to its own configuration before forwarding
 * them, because only the broker has its static configuration.
 */
import { codeOf, type ApiError } from "@naru/protocol";
import type {
  AlterConfigsRequestDraft,
  AlterConfigsResponse,
} from "@naru/protocol/messages/alter-configs";
import type {
  IncrementalAlterConfigsRequestDraft,
  IncrementalAlterConfigsResponse,
} from "@naru/protocol/messages/incremental-alter-configs";
import { alterBrokerConfigs, replaceBrokerConfigs } from "../config/alter-broker-configs.ts";
import type { BrokerConfigScope } from "../config/alter-broker-configs.ts";
import type { BrokerConfigLayers } from "../config/config-layers.ts";
import type { AlterResult, ConfigChange } from "../config/alter-configs.ts";
import { alterOperations } from "../config/alter-configs.ts";
import {
  alterGroupConfigs,
  replaceGroupConfigs,
  type ConfiguredGroup,
} from "../config/alter-group-configs.ts";
import { alterTopicConfigs, replaceTopicConfigs } from "../config/alter-topic-configs.ts";
import type { ConfigResource } from "../metadata/configs-image.ts";
import { configResourceTypes } from "../metadata/configs-image.ts";
import { elrEnabled } from "../metadata/features-image.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import { configAuthorizationError } from "../security/access.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { layersOf } from "./controller-step.ts";
import { invalidTopicName } from "./topic-names.ts";
import { cordonedDirsError } from "./cordons.ts";

/** One resource of a request, with a function that computes the result of its changes. */
interface ResourceChange {
  readonly resource: ConfigResource;
  readonly outcome: (view: ControllerView) => AlterResult | ApiError;
}

/**
 * Handles IncrementalAlterConfigs, which sets, deletes, appends to or subtracts from individual
 * values. A rejected resource does not affect the others.
 */
export function incrementalAlterConfigs(
  view: ControllerView,
  request: IncrementalAlterConfigsRequestDraft,
): ControllerStep<IncrementalAlterConfigsResponse> {
  const changes = request.resources.map(({ resourceType, resourceName, configs }) => {
    const resource = { type: resourceType, name: resourceName };
    const outcome = (currentView: ControllerView): AlterResult | ApiError => {
      const changes: ConfigChange[] = [];
      for (const { name, configOperation, value } of configs) {
        const operation = alterOperations[configOperation];
        if (operation === undefined) {
          const message = `Unknown operations type ${configOperation}`;
          return { error: "INVALID_REQUEST", message };
        }
        changes.push({ name, operation, value });
      }
      return alterResource(currentView, resource, {
        topic: (current) => alterTopicConfigs(current, changes, invalidTopicName(resourceName)),
        group: (group) => alterGroupConfigs(group, changes),
        broker: (layers, scope) => alterBrokerConfigs(layers, scope, changes),
      });
    };
    return { resource, outcome };
  });

  return alterAll(view, changes, { validateOnly: request.validateOnly });
}

/** Handles the legacy AlterConfigs request, which replaces a resource's whole configuration. */
export function replaceConfigs(
  view: ControllerView,
  request: AlterConfigsRequestDraft,
): ControllerStep<AlterConfigsResponse> {
  const changes = request.resources.map(({ resourceType, resourceName, configs }) => {
    const resource = { type: resourceType, name: resourceName };
    const outcome = (currentView: ControllerView): AlterResult | ApiError =>
      alterResource(currentView, resource, {
        topic: (current) => replaceTopicConfigs(current, configs, invalidTopicName(resourceName)),
        group: (group) => replaceGroupConfigs(group, configs),
        broker: (layers, scope) => replaceBrokerConfigs(layers, scope, configs),
      });
    return { resource, outcome };
  });
  return alterAll(view, changes, { validateOnly: request.validateOnly });
}

function alterAll(
  view: ControllerView,
  changes: readonly ResourceChange[],
  { validateOnly }: { readonly validateOnly: boolean },
): ControllerStep<IncrementalAlterConfigsResponse> {
  const records: MetadataRecordDraft[] = [];
  const keys = changes.map(({ resource }) => `${resource.type}:${resource.name}`);
  const responses = changes.map(({ resource, outcome }, index) => {
    const isRepeated = keys.indexOf(keys[index]!) !== keys.lastIndexOf(keys[index]!);
    const resourceKey = { resourceType: resource.type, resourceName: resource.name };
    const result: AlterResult | ApiError = isRepeated
      ? { error: "INVALID_REQUEST", message: "Each resource must appear at most once." }
      : (configAuthorizationError(view.caller, "ALTER_CONFIGS", resourceKey) ?? outcome(view));
    if (result.error === undefined) records.push(...configRecords(view, resource, result.updates));
    return {
      errorCode: codeOf(result.error ?? "NONE"),
      errorMessage: result.error === undefined ? null : result.message,
      ...resourceKey,
    };
  });

  return { records: validateOnly ? [] : records, response: { throttleTimeMs: 0, responses } };
}

function alterResource(
  view: ControllerView,
  resource: ConfigResource,
  alter: {
    readonly topic: (current: ReadonlyMap<string, string>) => AlterResult;
    readonly group: (group: ConfiguredGroup) => AlterResult;
    readonly broker: (layers: BrokerConfigLayers, scope: BrokerConfigScope) => AlterResult;
  },
): AlterResult | ApiError {
  const { image } = view;
  const { type, name } = resource;
  if (type === configResourceTypes.TOPIC) {
    const result = alter.topic(image.configs.of(type, name));
    if (result.error !== undefined || image.topics.byName(name) !== undefined) return result;
    return {
      error: "UNKNOWN_TOPIC_OR_PARTITION",
      message: `The topic '${name}' does not exist.`,
    };
  }
  if (type === configResourceTypes.GROUP) {
    const current = image.configs.of(type, name);
    return alter.group({ groupId: name, current, layers: layersOf(view) });
  }
  if (type !== configResourceTypes.BROKER) return resourceTypeError(type);

  // Use the named broker's dynamic configuration. It may not be the controller's own node.
  const layers = { ...layersOf(view), broker: image.configs.of(type, name) };
  const result = alter.broker(layers, name === "" ? "clusterDefault" : "broker");
  if (result.error !== undefined) return result;

  const rejection =
    minIsrError(view, name, result.updates) ?? cordonedDirsError(image, result.updates);
  if (rejection !== undefined) return rejection;

  if (name === "" || image.brokers.has(Number(name))) return result;
  return { error: "BROKER_ID_NOT_REGISTERED", message: `No broker with id ${name} found.` };
}

function resourceTypeError(type: number): ApiError {
  const message =
    type === configResourceTypes.CLIENT_METRICS
      ? "Client metrics are not supported yet."
      : `Unexpected resource type ${type}.`;
  return { error: "INVALID_REQUEST", message };
}

/**
 * With ELR enabled, the controller and all leaders must use the same min.insync.replicas (KIP-966),
 * so it cannot be set per broker or removed from the cluster-wide defaults.
 */
function minIsrError(
  { image }: ControllerView,
  broker: string,
  updates: readonly { readonly name: string; readonly value: string | null }[],
): ApiError | undefined {
  const update = updates.find(({ name }) => name === "min.insync.replicas");
  if (update === undefined || !elrEnabled(image.features)) return undefined;
  if (broker === "" && update.value !== null) return undefined;
  const message =
    broker === ""
      ? "Cluster-level min.insync.replicas cannot be removed while ELR is enabled."
      : "Broker-level min.insync.replicas cannot be altered while ELR is enabled.";
  return { error: "INVALID_CONFIG", message };
}

function configRecords(
  { image }: ControllerView,
  resource: ConfigResource,
  updates: readonly { readonly name: string; readonly value: string | null }[],
): MetadataRecordDraft[] {
  const { type: resourceType, name: resourceName } = resource;
  const records = updates.map(({ name, value }) =>
    draftRecord("ConfigRecord", 0, { resourceType, resourceName, name, value }),
  );
  // KIP-966: replicas that were eligible under the old min.insync.replicas may not be under the new
  // one.
  const changesMinIsr = updates.some(({ name }) => name === "min.insync.replicas");
  if (changesMinIsr && elrEnabled(image.features)) {
    const topicName = resourceType === configResourceTypes.TOPIC ? resourceName : "";
    records.push(draftRecord("ClearElrRecord", 0, { topicName }));
  }
  return records;
}
