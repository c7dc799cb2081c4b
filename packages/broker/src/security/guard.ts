import { fullAccess, type Access } from "./access.ts";
import type { ClientAddress } from "./added-loopback.ts";
import { ClientQuotas } from "./client-quotas.ts";
import type { QuotaWindow } from "./rates.ts";

/** The principal of an unauthenticated connection. */
export const ANONYMOUS = "User:ANONYMOUS";

/** One change made by an admin request. `before` is null on creation, and `after` on deletion. */
export interface AuditedChange {
  readonly what: string;
  readonly name: string;
  readonly before: unknown;
  readonly after: unknown;
}

/** The sender of an admin request. */
export interface ChangeAuthor {
  readonly principal: string;
  readonly clientHost: string;
  readonly apiName: string;
}

/** A node's authorization, quotas and audit log, as used by its listeners and its controller. */
export interface Guard {
  readonly hasAuthorizer: boolean;
  readonly hasAuditFile: boolean;
  readonly quotas: ClientQuotas;
  accessOf(principal: string, address: ClientAddress): Access;
  /** Writes changes to the audit log. If there is no audit log, `changes` is not iterated. */
  auditChanges(author: ChangeAuthor, changes: Iterable<AuditedChange>): void;
}

/** Kafka's default window for all quotas. */
export const defaultQuotaWindow: QuotaWindow = { sampleCount: 11, sampleMs: 1_000 };

/** A guard that allows everything, for a node without an authorizer. */
export const allowAllGuard: Guard = {
  hasAuthorizer: false,
  hasAuditFile: false,
  quotas: new ClientQuotas({ clients: defaultQuotaWindow, mutations: defaultQuotaWindow }),
  accessOf: () => fullAccess,
  auditChanges() {},
};
