import { fullAccess, type Access } from "./access.ts";
import { ClientQuotas } from "./client-quotas.ts";
import type { QuotaWindow } from "./rates.ts";

/** The principal of a connection that nobody has logged in on. */
export const ANONYMOUS = "User:ANONYMOUS";

/** One change by an admin request. `before` is null for a new thing, `after` for a deleted one. */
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

/** The permissions, quotas and audit of one node, as its listeners and its controller use them. */
export interface Guard {
  readonly hasAuthorizer: boolean;
  readonly hasAuditFile: boolean;
  readonly quotas: ClientQuotas;
  accessOf(principal: string, address: string): Access;
  /** Writes changes to the audit file. Without that file `changes` is not iterated. */
  changed(author: ChangeAuthor, changes: Iterable<AuditedChange>): void;
}

/** Kafka's default for all quotas. */
export const defaultQuotaWindow: QuotaWindow = { sampleCount: 11, sampleMs: 1_000 };

/** The guard of a node that checks nobody. */
export const openGuard: Guard = {
  hasAuthorizer: false,
  hasAuditFile: false,
  quotas: new ClientQuotas({ clients: defaultQuotaWindow, mutations: defaultQuotaWindow }),
  accessOf: () => fullAccess,
  changed() {},
};
