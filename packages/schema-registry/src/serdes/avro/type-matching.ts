import { isPromotion, labelOf, simpleNameOf, type AvroType } from "../../formats/avro/avro-type.ts";

/** Returns the branches of a union, or any other type as the only branch. */
export function branchesOf(type: AvroType): readonly AvroType[] {
  return type.kind === "union" ? type.branches : [type];
}

/** Returns whether the values of a union carry their record's name in `$type`. */
export function hasSeveralRecords(type: AvroType): boolean {
  return branchesOf(type).filter(({ kind }) => kind === "record").length > 1;
}

/** Returns whether the name of a record selects a branch, as in a union of event types. */
export function selectsByName(type: AvroType): boolean {
  return type.kind === "union" && (type.branches.length === 1 || hasSeveralRecords(type));
}

/**
 * Returns the branches of `target` that correspond to a type, best first. As in Java, a record
 * matches a record with another name, unless `requiresName` is set.
 */
export function matchingBranches(
  type: AvroType,
  { target, requiresName }: { target: AvroType; requiresName: boolean },
): AvroType[] {
  const sameKind = branchesOf(target).filter(({ kind }) => kind === type.kind);
  const exactMatches = sameKind.filter((branch) => labelOf(branch) === labelOf(type));
  if (exactMatches.length > 0) return exactMatches;
  if (!("name" in type)) return branchesOf(target).filter((to) => isPromotion({ from: type, to }));
  if (type.kind === "record" && !requiresName) return sameKind;
  const aliased = sameKind.filter((branch) => namesOf(branch).includes(type.name));
  if (aliased.length > 0) return aliased;
  return sameKind.filter((branch) =>
    namesOf(branch).map(simpleNameOf).includes(simpleNameOf(type.name)),
  );
}

function namesOf(type: AvroType): string[] {
  return "name" in type ? [type.name, ...type.aliases] : [];
}
