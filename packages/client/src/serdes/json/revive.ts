/**
 * Restores values that JSON writes as another type, such as dates, where a schema requires them.
 *
 * Standard Schema has no introspection, so the validation errors guide the search. An error at a
 * field revives that field. An error at a union names no field, so the subsets of the fields below
 * it are tried in binary counting order. The first subset that passes has no unnecessary member.
 */
import { isPlainObject } from "./plain-data.ts";
import { pathOf, type SchemaResult } from "./standard-schema.ts";

/** Covers every subset of six fields. The last attempt revives all fields below an error. */
const ATTEMPTS_MAX = 64;
const ISO_DATE = /^(?:\d{4}|[+-]\d{6})-\d\d-\d\dT[\d:.]{12}Z$/;

/** Returns the value that a JSON string or number may represent, or undefined. */
export type Reviver = (json: unknown) => unknown;

type Parent = Record<string, unknown>;

/** Switches one value between its JSON form and its revived form. */
type SetRevived = (isRevived: boolean) => void;

/** Revives only the exact format that `JSON.stringify` writes, so that no precision is lost. */
export const reviveDate: Reviver = (json) => {
  if (typeof json !== "string" || !ISO_DATE.test(json)) return undefined;
  // oxlint-disable-next-line no-restricted-globals -- parses a date, and reads no clock
  const date = new Date(json);
  return date.toJSON() === json ? date : undefined;
};

/** Validates parsed JSON, which it may modify. A value that is valid as it is stays unchanged. */
export function validateReviving(
  parsed: unknown,
  validate: (value: unknown) => SchemaResult,
  revive: Reviver,
): SchemaResult {
  let result = validate(parsed);
  if (result.issues === undefined) return result;

  let closest = result;
  const root = { parsed };
  const searches = new Map<string, { readonly fields: SetRevived[][]; subset: number }>();
  for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
    const paths = result.issues.map((issue) => ["parsed", ...pathOf(issue).map(String)]);
    let hasChanged = false;
    for (const [name, path] of new Map(paths.map((each) => [JSON.stringify(each), each]))) {
      const search = searches.get(name) ?? { fields: fieldsAt(root, path, revive), subset: 0 };
      searches.set(name, search);
      if (++search.subset >= 2 ** search.fields.length) continue;
      reviveSubset(search.fields, attempt === ATTEMPTS_MAX ? "all" : search.subset);
      hasChanged = true;
    }
    if (!hasChanged) break;

    result = validate(root.parsed);
    if (result.issues === undefined) return result;
    // The first attempt revives the fields that the errors name, so its errors are the real ones.
    if (attempt === 1 || result.issues.length < closest.issues.length) closest = result;
  }

  return closest;
}

/** Also revives URLs. Returns undefined if the schema takes a URL for another kind of object. */
export function validateRevivingUrls(
  parsed: unknown,
  validate: (value: unknown) => SchemaResult,
  revive: Reviver,
): SchemaResult | undefined {
  let input: unknown;
  const result = validateReviving(
    parsed,
    (value) => validate((input = value)),
    (json) => revive(json) ?? reviveUrl(json),
  );
  return result.issues !== undefined || keepsUrls(input, result.value) ? result : undefined;
}

function reviveUrl(json: unknown): URL | undefined {
  if (typeof json !== "string" || !URL.canParse(json)) return undefined;
  const url = new URL(json);
  return url.href === json ? url : undefined;
}

function keepsUrls(input: unknown, output: unknown): boolean {
  if (input instanceof URL) return output instanceof URL;
  if (typeof input !== "object" || input === null) return true;
  return Object.entries(input).every(([key, item]) =>
    keepsUrls(item, (output as Parent | undefined)?.[key]),
  );
}

function reviveSubset(fields: readonly SetRevived[][], subset: number | "all"): void {
  for (const [index, setters] of fields.entries()) {
    const isRevived = subset === "all" || Math.floor(subset / 2 ** index) % 2 === 1;
    for (const set of setters) set(isRevived);
  }
}

/** Returns the revivable values at or below a path. All items of an array count as one field. */
function fieldsAt(root: Parent, path: readonly string[], revive: Reviver): SetRevived[][] {
  const fields = new Map<string, SetRevived[]>();
  const visit = (parent: Parent, key: string, field: string, depth: number): void => {
    if (!Object.hasOwn(parent, key)) return;
    const json = parent[key];
    if (Array.isArray(json) || isPlainObject(json)) {
      for (const child of depth < path.length ? [path[depth]!] : Object.keys(json))
        visit(json as Parent, child, Array.isArray(json) ? field : `${field}.${child}`, depth + 1);
      return;
    }
    const revived = revive(json);
    if (revived === undefined) return;
    if (!fields.has(field)) fields.set(field, []);
    fields.get(field)!.push((isRevived) => (parent[key] = isRevived ? revived : json));
  };
  visit(root, path[0]!, "", 1);
  return [...fields.values()];
}
