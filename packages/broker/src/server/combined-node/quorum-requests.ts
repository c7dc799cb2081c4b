import type { ApiCall } from "@naru/connection";
import { errorByCode, ProtocolError, type ErrorName } from "@naru/protocol";
import { describeAclsCall } from "@naru/protocol/messages/describe-acls";
import { describeConfigsCall } from "@naru/protocol/messages/describe-configs";
import { defaultReplication } from "../../config/combined-node.ts";
import { controllerCalls } from "../../controller/controller-calls.ts";
import { configResourceTypes } from "../../metadata/configs-image.ts";
import { ELIGIBLE_LEADER_REPLICAS } from "../../metadata/feature-levels.ts";
import type { ControllerIdentity } from "./controller-directory.ts";
import type { NodeContext } from "./node-context.ts";

const TIMEOUT_MS = 10_000;
const MIN_ISR = "min.insync.replicas";
const ANY = 1;
const SET = 0;
const UPGRADE = 1;
const { BROKER, TOPIC } = configResourceTypes;

/** Adds this node's controller to the voters. */
export async function addVoter(
  context: NodeContext,
  { clusterId, directoryId }: ControllerIdentity,
): Promise<void> {
  throwOnError(
    await send(context, controllerCalls.addRaftVoter, {
      clusterId,
      timeoutMs: TIMEOUT_MS,
      voterId: context.settings.config.nodeId,
      voterDirectoryId: directoryId,
      listeners: [context.endpoint],
    }),
  );
}

/** Removes the voter with this node's ID and an earlier directory ID. */
export async function removeVoter(
  context: NodeContext,
  { clusterId, directoryId }: ControllerIdentity,
): Promise<void> {
  const voterId = context.settings.config.nodeId;
  const request = { clusterId, voterId, voterDirectoryId: directoryId };
  throwOnError(await send(context, controllerCalls.removeRaftVoter, request));
}

/** Resolves to whether the active controller has an authorizer. */
export async function hasAuthorizer(context: NodeContext): Promise<boolean> {
  const { errorCode } = await send(context, describeAclsCall, {
    resourceTypeFilter: ANY,
    resourceNameFilter: "",
    patternTypeFilter: ANY,
    principalFilter: null,
    hostFilter: null,
    operation: ANY,
    permissionType: ANY,
  });
  return errorByCode(errorCode) !== "SECURITY_DISABLED";
}

/** Replaces a single node's `min.insync.replicas` of 1, and enables ELR (KIP-966). */
export async function configureReplication(context: NodeContext): Promise<void> {
  const { config, layers } = context.settings;
  const minIsr = layers.staticConfig.has(MIN_ISR)
    ? config.minInsyncReplicas
    : Math.max(defaultReplication(config).minIsr, await clusterMinIsr(context));
  const values = [
    [BROKER, "", minIsr],
    [TOPIC, "__transaction_state", config.transactionStateLogMinIsr],
    [TOPIC, "__share_group_state", config.shareCoordinatorStateTopicMinIsr],
  ] as const;

  const { responses } = await send(context, controllerCalls.incrementalAlterConfigs, {
    resources: values.map(([resourceType, resourceName, value]) => ({
      resourceType,
      resourceName,
      configs: [{ name: MIN_ISR, configOperation: SET, value: String(value) }],
    })),
    validateOnly: false,
  });
  for (const response of responses) throwOnError(response, "UNKNOWN_TOPIC_OR_PARTITION");

  const update = { feature: ELIGIBLE_LEADER_REPLICAS, maxVersionLevel: 1, upgradeType: UPGRADE };
  const request = { timeoutMs: TIMEOUT_MS, featureUpdates: [update] };
  throwOnError(await send(context, controllerCalls.updateFeatures, request));
}

async function clusterMinIsr(context: NodeContext): Promise<number> {
  const { results } = await send(context, describeConfigsCall, {
    resources: [{ resourceType: BROKER, resourceName: "", configurationKeys: [MIN_ISR] }],
    includeSynonyms: false,
    includeDocumentation: false,
  });
  for (const result of results) throwOnError(result);
  return Number(results[0]?.configs.find(({ name }) => name === MIN_ISR)?.value ?? 1);
}

/** Sends one request to the leader that was found last. */
async function send<Draft, Response>(
  { controllers, signal }: NodeContext,
  call: ApiCall<Draft, Response>,
  draft: Draft,
): Promise<Response> {
  const connection = await controllers.connect(signal);
  const timeoutMs = TIMEOUT_MS + controllers.timeoutMs;
  return connection.request(call, draft, { timeoutMs }).finally(() => connection.close());
}

function throwOnError(
  { errorCode, errorMessage }: { readonly errorCode: number; readonly errorMessage: string | null },
  ignoredError?: ErrorName,
): void {
  const error = errorByCode(errorCode);
  if (error === "NONE" || error === ignoredError) return;
  throw new ProtocolError(error, `The leader responded with ${error}. ${errorMessage ?? ""}`);
}
