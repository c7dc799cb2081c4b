import { AclsImage, type Acl } from "../metadata/acls-image.ts";
import { fullAccess, type Access } from "./access.ts";
import { aclOperations, resourceTypes, type AclOperation, type ResourceType } from "./acl-codes.ts";
import {
  aclsForResource,
  decidingAcl,
  hasWritableTopic,
  isDeny,
  type AclFinding,
  type Action,
  type Requestor,
} from "./acl-decision.ts";
import type { ClientAddress } from "./added-loopback.ts";
import { javaAddress } from "./addresses.ts";

export interface AuthorizerOptions {
  /** `super.users` */
  readonly superUsers: ReadonlySet<string>;
  /** `allow.everyone.if.no.acl.found` */
  readonly allowsWithoutAcl: boolean;
  readonly onDenial: (denial: Denial) => void;
}

/** A denied action, with the DENY ACL that caused it, if any. */
export interface Denial extends Requestor, Action {
  readonly apiName: string;
  readonly deniedBy: Acl | undefined;
}

/** Maximum number of cached decisions across all principals, which take a few megabytes. */
const DECISIONS_MAX = 100_000;
/** Decisions for longer resource names are not cached. No topic name is longer. */
const NAME_LENGTH_MAX = 249;
const ACCESSES_MAX = 10_000;

/** Authorizes principals against the cluster's ACLs, like Kafka's StandardAuthorizer. */
export class Authorizer {
  readonly #shared: SharedDecisions;
  readonly #accesses = new Map<string, Access>();

  constructor(options: AuthorizerOptions) {
    this.#shared = new SharedDecisions(options);
  }

  /** Switches to a new set of ACLs, which also applies to existing `Access` objects. */
  updateAcls(acls: AclsImage): void {
    if (acls === this.#shared.acls) return;
    this.#shared.acls = acls;
    this.#shared.clearCaches();
  }

  accessOf(principal: string, address: ClientAddress): Access {
    if (this.#shared.options.superUsers.has(principal)) return fullAccess;

    const { clientHost, isOnAddedLoopback = false } = address;
    const key = `${clientHost} ${isOnAddedLoopback} ${principal}`;
    let access = this.#accesses.get(key);
    if (access === undefined) {
      if (this.#accesses.size >= ACCESSES_MAX) this.#accesses.clear();
      const host = javaAddress(clientHost);
      access = new AclAccess(this.#shared, { principal, host, isOnAddedLoopback });
      this.#accesses.set(key, access);
    }
    return access;
  }
}

/** The ACLs that all `Access` objects share, and the limit on their combined decision caches. */
class SharedDecisions {
  readonly options: AuthorizerOptions;
  acls = AclsImage.none;
  readonly #accessesWithCache = new Set<AclAccess>();
  #count = 0;

  constructor(options: AuthorizerOptions) {
    this.options = options;
  }

  /** Accounts for one more cached decision, and clears all caches first if the limit is reached. */
  reserve(access: AclAccess): void {
    if (this.#count >= DECISIONS_MAX) this.clearCaches();
    this.#count += 1;
    this.#accessesWithCache.add(access);
  }

  clearCaches(): void {
    for (const access of this.#accessesWithCache) access.clearCache();
    this.#accessesWithCache.clear();
    this.#count = 0;
  }
}

class AclAccess implements Access {
  readonly #shared: SharedDecisions;
  readonly #requestor: Requestor;
  /** Cached decisions by resource name, with one map per resource type and operation. */
  #decisions: (Map<string, AclFinding> | undefined)[] = [];
  #writesSomeTopic: boolean | undefined;

  constructor(shared: SharedDecisions, requestor: Requestor) {
    this.#shared = shared;
    this.#requestor = requestor;
  }

  allows(operation: AclOperation, resourceType: ResourceType, resourceName: string): boolean {
    const finding = this.#find(operation, resourceType, resourceName);
    if (typeof finding === "object") return !isDeny(finding);
    return finding === "no-acl-found" && this.#shared.options.allowsWithoutAcl;
  }

  allowsWritingSomeTopic(): boolean {
    // Like Kafka, check a topic with this name first, so allow.everyone.if.no.acl.found applies.
    if (this.allows("WRITE", "TOPIC", "hardcode")) return true;
    return (this.#writesSomeTopic ??= hasWritableTopic(this.#shared.acls, this.#requestor));
  }

  reportDenial(action: Action, apiName: string): void {
    const finding = this.#find(action.operation, action.resourceType, action.resourceName);
    const deniedBy = typeof finding === "object" ? finding : undefined;
    this.#shared.options.onDenial({ ...this.#requestor, ...action, apiName, deniedBy });
  }

  clearCache(): void {
    this.#decisions = [];
    this.#writesSomeTopic = undefined;
  }

  #find(operation: AclOperation, resourceType: ResourceType, resourceName: string): AclFinding {
    const slot = resourceTypes[resourceType] * 16 + aclOperations[operation];
    const cached = this.#decisions[slot]?.get(resourceName);
    if (cached !== undefined) return cached;
    const acls = aclsForResource(this.#shared.acls, { operation, resourceType, resourceName });
    const finding = decidingAcl(acls, this.#requestor, operation);
    if (resourceName.length <= NAME_LENGTH_MAX) {
      this.#shared.reserve(this);
      (this.#decisions[slot] ??= new Map()).set(resourceName, finding);
    }
    return finding;
  }
}
