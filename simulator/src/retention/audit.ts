/** The rules of the model. Each requires that something is kept, or that it is gone. */
const rules = {
  "record within retention": "kept",
  "latest value of a key": "kept",
  "record within min.compaction.lag.ms": "kept",
  "tombstone within delete.retention.ms": "kept",
  "record past retention.ms": "gone",
  "record past retention.bytes": "gone",
  "record below the DeleteRecords offset": "gone",
  "overwritten value": "gone",
  "tombstone past delete.retention.ms": "gone",
  "aborted record": "gone",
  "record of a deleted topic": "gone",

  "assigned replica": "kept",
  "unassigned replica": "gone",

  "offset within offsets.retention.minutes": "kept",
  "old offset of a subscribed topic": "kept",
  "old offset of a recently emptied group": "kept",
  "start offset of a share group": "kept",
  "offset past offsets.retention.minutes": "gone",
  "deleted offset": "gone",

  "producer within producer.id.expiration.ms": "kept",
  "producer past producer.id.expiration.ms": "gone",
  "id within transactional.id.expiration.ms": "kept",
  "id past transactional.id.expiration.ms": "gone",
} as const satisfies Record<string, "kept" | "gone">;

export type Rule = keyof typeof rules;

/** Returns whether the subject of a rule must exist. */
export function requiresKeeping(rule: Rule | undefined): boolean {
  return rule !== undefined && rules[rule] === "kept";
}

/** Compares the cluster's state with the rules of the model. */
export class Audit {
  readonly findings: string[] = [];
  /** The rules that have not applied to anything yet. */
  readonly unusedRules: Set<string> = new Set(Object.keys(rules));

  /** Records a finding if the subject breaks the rule. Without a rule, both outcomes are valid. */
  check(subject: string, rule: Rule | undefined, { exists }: { exists: boolean }): void {
    if (rule === undefined) return;

    this.unusedRules.delete(rule);
    if (exists === requiresKeeping(rule)) return;
    this.findings.push(`${exists ? "leftover" : "lost"} ${rule}: ${subject}`);
  }
}
