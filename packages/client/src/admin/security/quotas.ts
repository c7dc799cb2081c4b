import { alterClientQuotasCall } from "@naru/protocol/messages/alter-client-quotas";
import { describeClientQuotasCall } from "@naru/protocol/messages/describe-client-quotas";
import type { Cluster } from "../../cluster/cluster.ts";
import { throwErrorOf, valuesOrErrors } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { anyBroker, requestAt } from "../calls/routing.ts";
import type { CreateTopicsOptions } from "../topics/create-topics.ts";

/**
 * The entity that a quota applies to, such as `{ user: "alice", "client-id": "web" }` or
 * `{ ip: "10.0.0.1" }`. Null selects the default for entities without their own quota.
 */
export type ClientQuotaEntity = Readonly<
  Partial<Record<"user" | "client-id" | "ip", string | null>>
>;

/** The quotas of one entity. */
export interface ClientQuota {
  readonly entity: ClientQuotaEntity;
  /** Quota values by key, such as `producer_byte_rate` in bytes per second. */
  readonly quotas: Readonly<Record<string, number>>;
}

/** A change of one entity's quotas. */
export interface ClientQuotaAlteration {
  readonly entity: ClientQuotaEntity;
  /** Quota values by key. Null removes the quota. */
  readonly quotas: Readonly<Record<string, number | null>>;
}

/** Selects the entities that `describeClientQuotas` returns. */
export interface ClientQuotaFilter {
  /** Components that an entity must match: a name, the default, or `"any"` of that type. */
  readonly components: readonly ClientQuotaFilterComponent[];
  /** Whether to exclude entities that have additional components. */
  readonly strict?: boolean | undefined;
}

/** A condition on one part of a quota entity. */
export interface ClientQuotaFilterComponent {
  readonly entityType: keyof ClientQuotaEntity;
  /** A name, or null for the default. If omitted, any entity of the type matches. */
  readonly match?: string | null | undefined;
}

/** The wire values of DescribeClientQuotas match types. */
const matchTypes = { exact: 0, default: 1, any: 2 } as const;

export async function describeClientQuotas(
  cluster: Cluster,
  { components, strict = false }: ClientQuotaFilter,
): Promise<ClientQuota[]> {
  const response = await cluster.requestAny(describeClientQuotasCall, {
    components: components.map(({ entityType, match }) => ({
      entityType,
      matchType: matchTypes[match === undefined ? "any" : match === null ? "default" : "exact"],
      match: match ?? null,
    })),
    strict,
  });
  throwErrorOf("quotas", response);
  return (response.entries ?? []).map(({ entity, values }) => ({
    entity: Object.fromEntries(entity.map((part) => [part.entityType, part.entityName])),
    quotas: Object.fromEntries(values.map(({ key, value }) => [key, value])),
  }));
}

export function alterClientQuotasOf(
  cluster: Cluster,
  options: CreateTopicsOptions,
): BatchedCall<ClientQuotaAlteration, void> {
  return {
    failureText: "quotas were not altered",
    route: anyBroker,
    async send(nodeId, alterations) {
      const response = await requestAt(cluster, nodeId, alterClientQuotasCall, {
        entries: alterations.map(({ entity, quotas }) => ({
          entity: partsOf(entity),
          ops: Object.entries(quotas).map(([key, value]) => ({
            key,
            value: value ?? 0,
            remove: value === null,
          })),
        })),
        validateOnly: options.validateOnly ?? false,
      });

      const results = new Map(response.entries.map((entry) => [keyOf(entry.entity), entry]));
      return valuesOrErrors(alterations, {
        describe: ({ entity }) => `quotas of ${JSON.stringify(entity)}`,
        resultFor: ({ entity }) => results.get(keyOf(partsOf(entity))),
        valueOf: () => undefined,
      });
    },
  };
}

interface EntityPart {
  readonly entityType: string;
  readonly entityName: string | null;
}

function partsOf(entity: ClientQuotaEntity): EntityPart[] {
  return Object.entries(entity).map(([entityType, entityName]) => ({ entityType, entityName }));
}

/** Returns a map key for an entity that is independent of the order of its components. */
function keyOf(parts: readonly EntityPart[]): string {
  const pairs = parts.map(({ entityType, entityName }) => JSON.stringify([entityType, entityName]));
  return pairs.toSorted().join();
}
