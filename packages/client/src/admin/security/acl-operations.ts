import { nameOf } from "../calls/wire-names.ts";

/** The wire values of ACL operations. */
export const aclOperations = {
  any: 1,
  all: 2,
  read: 3,
  write: 4,
  create: 5,
  delete: 6,
  alter: 7,
  describe: 8,
  clusterAction: 9,
  describeConfigs: 10,
  alterConfigs: 11,
  idempotentWrite: 12,
  createTokens: 13,
  describeTokens: 14,
  twoPhaseCommit: 15,
} as const;
/** An operation that an ACL allows or denies. */
export type AclOperation = keyof typeof aclOperations;

/** The value of the bit field when authorized operations were not requested. */
const NOT_REQUESTED = -2_147_483_648;
const BIT_COUNT = 31;

/** Decodes an operations bit field, in which bit 3 is `read`. Undefined if it was not requested. */
export function authorizedOperationsOf(bits: number): (AclOperation | "unknown")[] | undefined {
  if (bits === NOT_REQUESTED) return undefined;
  const set = Array.from({ length: BIT_COUNT }, (_, bit) => bit).filter((bit) => (bits >> bit) & 1);
  return set.map((bit) => nameOf(aclOperations, bit));
}
