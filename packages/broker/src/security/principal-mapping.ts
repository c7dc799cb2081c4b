import { RE2JS } from "re2js";

/** Maps a certificate's distinguished name to a user name, or undefined if no rule matches. */
export type PrincipalMapping = (distinguishedName: string) => string | undefined;

const RULE = /\s*(?:DEFAULT|RULE:((?:\\.|[^\\/])*)\/((?:\\.|[^\\/])*)\/([LU]?))\s*(?:,\s*|$)/gy;

/**
 * Parses `ssl.principal.mapping.rules` (KIP-371), a comma-separated list of
 * `RULE:pattern/replacement/[LU]` and `DEFAULT`. Patterns use RE2 syntax and match in linear time.
 * Throws if a rule is invalid.
 */
export function principalMapping(text: string): PrincipalMapping {
  const ruleMatches = [...text.matchAll(RULE)];
  const rest = text.slice(ruleMatches.reduce((length, [rule]) => length + rule.length, 0));
  if (rest !== "" || ruleMatches.length === 0) {
    throw new SyntaxError(`found '${rest}', expected RULE:pattern/replacement/[LU] or DEFAULT`);
  }
  const rules = ruleMatches.map(([, pattern, replacement = "", letterCase]): PrincipalMapping => {
    if (pattern === undefined) return (name) => name;
    const compiled = RE2JS.compile(pattern);
    return (name) => {
      if (!compiled.testExact(name)) return undefined;
      const user = replaceAll(name, compiled, replacement);
      if (letterCase === "") return user;
      return letterCase === "L" ? user.toLowerCase() : user.toUpperCase();
    };
  });
  return (name) => rules.reduce<string | undefined>((user, rule) => user ?? rule(name), undefined);
}

/**
 * Like Java's `replaceAll`, but keeps a reference such as `$7` literally if there is no such group,
 * as Kafka does.
 */
function replaceAll(name: string, pattern: RE2JS, replacement: string): string {
  const matcher = pattern.matcher(name);
  const expand = (match: string, escaped?: string, group?: string, digits = ""): string => {
    if (group !== undefined) return matcher.group(group) ?? "";
    for (let length = digits.length; length > 0; length -= 1) {
      const index = Number(digits.slice(0, length));
      if (index <= pattern.groupCount()) return (matcher.group(index) ?? "") + digits.slice(length);
    }
    return escaped ?? match;
  };

  let result = "";
  let end = 0;
  while (matcher.find()) {
    result +=
      name.slice(end, matcher.start()) +
      replacement.replaceAll(/\\(.)|\$\{(\w+)\}|\$(\d+)/g, expand);
    end = matcher.end();
  }

  return result + name.slice(end);
}
