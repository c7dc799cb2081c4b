/** Returns the passwords in `naru.scram.initial.users` by user name, or undefined if malformed. */
export function parseInitialUsers(text: string | null): Record<string, string> | undefined {
  let users: unknown;
  try {
    users = JSON.parse(text ?? "{}");
  } catch {
    return undefined;
  }
  if (typeof users !== "object" || users === null || Array.isArray(users)) return undefined;
  const isValid = Object.entries(users).every(
    ([name, password]) => name !== "" && typeof password === "string" && password !== "",
  );
  return isValid ? (users as Record<string, string>) : undefined;
}
