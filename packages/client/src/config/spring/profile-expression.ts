/**
 * Evaluates `prod`, `!test` or `prod & (eu | us)`. Returns undefined for a malformed expression. As
 * in Spring, & and | cannot be mixed without parentheses.
 */
export function matchesProfiles(
  expression: string,
  active: readonly string[],
): boolean | undefined {
  const tokens = expression
    .split(/([()&|!])/)
    .map((token) => token.trim())
    .filter((token) => token !== "");
  let isMalformed = false;

  const operand = (): boolean => {
    const token = tokens.shift() ?? ")";
    if (token === "!") return !operand();
    if (token === "(") {
      const value = operation();
      if (tokens.shift() !== ")") isMalformed = true;
      return value;
    }
    if (/[)&|]/.test(token)) isMalformed = true;
    return active.includes(token);
  };

  const operation = (): boolean => {
    const values = [operand()];
    const operator = tokens[0] === "&" ? "&" : "|";
    while (tokens[0] === operator) {
      tokens.shift();
      values.push(operand());
    }
    return operator === "&" ? values.every(Boolean) : values.some(Boolean);
  };

  const value = operation();
  return isMalformed || tokens.length > 0 ? undefined : value;
}
