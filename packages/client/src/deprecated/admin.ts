import { alterUserScramCredentialsCall } from "@naru/protocol/messages/alter-user-scram-credentials";
import { incrementalAlterConfigsCall } from "@naru/protocol/messages/incremental-alter-configs";
import type { Admin as KafkaAdmin } from "../admin/admin.ts";
import { requestAt } from "../admin/calls/routing.ts";
import { viaController } from "../admin/calls/via-controller.ts";
import { operations } from "../admin/configs/alter-configs.ts";
import {
  configOwner,
  resourceTypes,
  type ConfigResource,
} from "../admin/configs/config-resources.ts";
import { outcomeOf, throwIfFailed } from "../admin/outcome.ts";
import type { ClientQuotaEntity } from "../admin/security/quotas.ts";
import { scramMechanisms as mechanisms } from "../admin/security/scram-credentials.ts";
import { ToolAdmin } from "../admin/tool-admin.ts";
import type { NewTopic } from "../admin/topics/create-topics.ts";
import type { Cluster as SharedCluster } from "../cluster/cluster.ts";
import type {
  ConfigChange,
  MorePartitions,
  Outcome,
  QuotaDescription,
  QuotaEntity,
  QuotaFilter,
  ScramCredential,
  ScramDescription,
  ScramMechanism,
} from "./admin-types.ts";
import { sharedCluster, type Cluster } from "./cluster.ts";

/** @deprecated `alterUserScramCredentials` of `kafka.admin()` takes the name of a mechanism. */
export const scramMechanisms: typeof mechanisms = mechanisms;

/** The methods whose arguments differ from those of `ToolAdmin`. */
class AdaptedMethods {
  readonly #cluster: SharedCluster;
  readonly #admin: ToolAdmin;

  constructor(cluster: Cluster) {
    this.#cluster = sharedCluster(cluster);
    this.#admin = new ToolAdmin(this.#cluster);
  }

  async createTopic(topic: NewTopic): Promise<void> {
    const [outcome] = await this.createTopics([topic]);
    throwIfFailed(`topic ${topic.name}`, outcome!);
  }

  async createTopics(
    topics: readonly NewTopic[],
    options: { validateOnly?: boolean; timeoutMs?: number } = {},
  ): Promise<Outcome[]> {
    return this.#admin.createTopics(topics, options);
  }

  async deleteTopic(name: string): Promise<void> {
    const [outcome] = await this.deleteTopics([name]);
    throwIfFailed(`topic ${name}`, outcome!);
  }

  async deleteTopics(
    names: readonly string[],
    options: { timeoutMs?: number } = {},
  ): Promise<Outcome[]> {
    return this.#admin.deleteTopics(names, options);
  }

  async createPartitions(request: MorePartitions): Promise<void> {
    const [outcome] = await this.createPartitionsOf([request]);
    throwIfFailed(`topic ${request.name}`, outcome!);
  }

  createPartitionsOf(topics: readonly MorePartitions[]): Promise<Outcome[]> {
    return this.#admin.createPartitions(
      topics.map(({ name, count, assignments }) => ({
        name,
        totalCount: count,
        newAssignments: assignments,
      })),
    );
  }

  async alterConfigs(resource: ConfigResource, changes: readonly ConfigChange[]): Promise<void> {
    throwIfFailed(
      `${resource.type} ${resource.name}`,
      await this.alterConfigsOf(resource, changes),
    );
  }

  async alterConfigsOf(
    resource: ConfigResource,
    changes: readonly ConfigChange[],
  ): Promise<Outcome> {
    const configs = changes.map(({ key, operation, value }) => {
      return { name: key, configOperation: operations[operation], value };
    });
    const [nodeId] = await configOwner.find(this.#cluster, [resource], 1);
    const { responses } = await requestAt(
      this.#cluster,
      nodeId as number,
      incrementalAlterConfigsCall,
      {
        resources: [
          { resourceType: resourceTypes[resource.type], resourceName: resource.name, configs },
        ],
        validateOnly: false,
      },
    );

    const [result] = responses;
    return outcomeOf(resource.name, result?.errorCode ?? -1, result?.errorMessage ?? null);
  }

  async describeClientQuotas(filters: readonly QuotaFilter[]): Promise<QuotaDescription[]> {
    const components = filters.map(({ entityType, name }) => {
      return { entityType: entityType as keyof ClientQuotaEntity, match: name };
    });
    const found = await this.#admin.describeClientQuotas({ components, strict: true });
    return found.map(({ entity, quotas }) => ({
      entity: new Map(Object.entries(entity)),
      values: new Map(Object.entries(quotas)),
    }));
  }

  alterClientQuotas(
    entity: QuotaEntity,
    changes: ReadonlyMap<string, number | null>,
  ): Promise<void> {
    return this.#admin.alterClientQuotas({
      entity: Object.fromEntries(entity),
      quotas: Object.fromEntries(changes),
    });
  }

  describeScramCredentials(users: readonly string[] | null): Promise<ScramDescription[]> {
    return this.#admin.describeScramCredentials(
      users === null || users.length === 0 ? undefined : users,
    );
  }

  async alterScramCredentials(
    user: string,
    changes: {
      readonly upsertions: readonly ScramCredential[];
      readonly deletions: readonly ScramMechanism[];
    },
  ): Promise<void> {
    const request = {
      deletions: changes.deletions.map((each) => ({ name: user, mechanism: mechanisms[each] })),
      upsertions: changes.upsertions.map((each) => ({
        ...each,
        name: user,
        mechanism: mechanisms[each.mechanism],
      })),
    };

    await viaController(this.#cluster, `user ${user}`, async (nodeId) => {
      const { results } = await requestAt(
        this.#cluster,
        nodeId,
        alterUserScramCredentialsCall,
        request,
      );
      for (const { errorCode, errorMessage } of results) {
        throwIfFailed(`user ${user}`, outcomeOf(user, errorCode, errorMessage));
      }
    });
  }
}

/** The methods that `ToolAdmin` still has with their original arguments. */
const unchangedMethods = [
  "listTopics",
  "describeTopics",
  "describeTopicPartitions",
  "listReassignments",
  "describeConfigs",
  "listConfigResources",
  "describeFeatures",
  "updateFeatures",
  "listOffsets",
  "findCoordinator",
  "listGroups",
  "describeGroups",
  "listGroupOffsets",
  "alterGroupOffsets",
  "deleteGroupOffsets",
  "deleteGroups",
  "listTransactions",
  "describeTransaction",
  "describeProducers",
  "findHangingTransactions",
  "abortTransaction",
  "fenceProducer",
] as const;

type FirstAdmin = AdaptedMethods & Pick<ToolAdmin, (typeof unchangedMethods)[number]>;

/**
 * Manages topics, configurations, groups, offsets, transactions and the cluster, with the method
 * names of Java's `Admin`. Created by `kafka.admin()`.
 */
export interface Admin extends KafkaAdmin {}

// `@deprecated` is on the constructor signature. On the constant, it would mark the interface too.
export const Admin = class extends AdaptedMethods {
  constructor(cluster: Cluster) {
    super(cluster);
    const admin = new ToolAdmin(sharedCluster(cluster));
    for (const name of unchangedMethods) {
      // A subclass may override the method.
      if (!(name in this)) Object.assign(this, { [name]: admin[name].bind(admin) });
    }
  }
} as {
  /**
   * Creates an admin client with the methods of the first release. The result is not of type
   * `Admin`, which describes the result of `kafka.admin()`.
   *
   * @deprecated Use `new Kafka(options).admin()`.
   */
  new (cluster: Cluster): FirstAdmin;
};
