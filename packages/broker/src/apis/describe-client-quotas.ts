// DescribeClientQuotas, api key 48, versions 0-1 (KIP-546).
//   v1  flexible versions
import { codeOf, hashMapOrder, javaStringHash, ProtocolError } from "@naru/protocol";
import {
  decodeDescribeClientQuotasRequest,
  encodeDescribeClientQuotasResponse,
  type DescribeClientQuotasRequest,
  type DescribeClientQuotasRequestComponentData as Component,
  type DescribeClientQuotasResponseDraft,
} from "@naru/protocol/messages/describe-client-quotas";

import type { QuotaEntity } from "../metadata/client-quotas-image.ts";
import { onCluster } from "../security/required-acls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

const EXACT = 0;
const DEFAULT_ENTITY = 1;
const ANY_NAME = 2;
const ENTITY_TYPES: readonly string[] = ["user", "client-id", "ip"];

/** Returns the quotas whose entities match all components of a filter. */
export function describeClientQuotasApi(
  broker: Pick<ApiBroker, "image">,
): Api<DescribeClientQuotasRequest, DescribeClientQuotasResponseDraft> {
  return {
    key: 48,
    name: "DescribeClientQuotas",
    minVersion: 0,
    maxVersion: 1,
    requiredAcls: [onCluster("DESCRIBE_CONFIGS")],
    decode: decodeDescribeClientQuotasRequest,
    handle: ({ components, strict }) => {
      checkFilter(components);

      const found = broker
        .image()
        .clientQuotas.entities()
        .filter(({ entity }) => isMatch(entity, { components, strict }));
      const entries = inKafkaOrder(found, ({ entity }) => entityHash(entity)).map(
        ({ entity, values }) => ({
          entity,
          values: inKafkaOrder([...values], ([key]) => javaStringHash(key)).map(([key, value]) => ({
            key,
            value,
          })),
        }),
      );

      return { throttleTimeMs: 0, errorCode: codeOf("NONE"), errorMessage: "", entries };
    },
    encode: encodeDescribeClientQuotasResponse,
    errorResponse: (_request, error, errorMessage) => ({
      throttleTimeMs: 0,
      errorCode: codeOf(error),
      errorMessage,
      entries: null,
    }),
  };
}

/**
 * Sorts items into Kafka's order, which client test suites rely on although the protocol does not
 * specify it. Kafka iterates over a minimally sized HashMap that was copied from one of the default
 * size. Its order may differ after removals.
 */
function inKafkaOrder<Item>(items: readonly Item[], hashOf: (item: Item) => number): Item[] {
  return hashMapOrder(hashMapOrder(items, hashOf), hashOf, 0);
}

/** ClientQuotaEntity.hashCode of Kafka. */
function entityHash(entity: QuotaEntity): number {
  let hash = 31;
  for (const { entityType, entityName } of entity) {
    hash += javaStringHash(entityType) ^ javaStringHash(entityName ?? "");
  }
  return hash | 0;
}

/** Checks a filter. A strict filter must name every part of the entity, so an empty one fails. */
function isMatch(
  entity: QuotaEntity,
  { components, strict }: { readonly components: readonly Component[]; readonly strict: boolean },
): boolean {
  if (strict && entity.length !== components.length) return false;
  return components.every(({ entityType, matchType, match }) => {
    const part = entity.find((candidate) => candidate.entityType === entityType);
    return part !== undefined && (matchType === ANY_NAME || part.entityName === match);
  });
}

function checkFilter(components: readonly Component[]): void {
  const types = new Set<string>();
  for (const component of components) {
    const { entityType } = component;
    if (entityType === "") throw invalidRequestError("Invalid empty entity type.");
    if (types.has(entityType)) {
      throw invalidRequestError(
        `Entity type ${entityType} cannot appear more than once in the filter.`,
      );
    }
    if (!ENTITY_TYPES.includes(entityType)) {
      throw new ProtocolError("UNSUPPORTED_VERSION", `Unsupported entity type ${entityType}`);
    }
    checkMatch(component);
    types.add(entityType);
  }

  if (types.has("ip") && types.size > 1) {
    throw invalidRequestError(
      "Invalid entity filter component combination. IP filter component should not be used with " +
        "user or clientId filter component.",
    );
  }
}

function checkMatch({ matchType, match }: Component): void {
  if (matchType === EXACT) {
    if (match !== null) return;
    throw invalidRequestError("Request specified MATCH_TYPE_EXACT, but set match string to null.");
  }
  if (matchType !== DEFAULT_ENTITY && matchType !== ANY_NAME) {
    throw invalidRequestError(`Unknown match type ${matchType}`);
  }
  if (match === null) return;
  const name = matchType === DEFAULT_ENTITY ? "MATCH_TYPE_DEFAULT" : "MATCH_TYPE_SPECIFIED";
  throw invalidRequestError(`Request specified ${name}, but also specified a match string.`);
}

function invalidRequestError(message: string): ProtocolError {
  return new ProtocolError("INVALID_REQUEST", message);
}
