import type { Admin } from "@naru/client";

export type ScramMechanism = "SCRAM-SHA-256" | "SCRAM-SHA-512";

/** Returns a user's SCRAM mechanisms, or an empty array if the user does not exist. */
export async function mechanismsOf(admin: Admin, name: string): Promise<ScramMechanism[]> {
  const found = (await admin.describeUserScramCredentials()).find(({ user }) => user === name);
  return (found?.credentials ?? []).flatMap(({ mechanism }) =>
    mechanism === "unknown" ? [] : mechanism,
  );
}

/** Returns a user's SCRAM mechanisms. Throws if the user does not exist. */
export async function requireUserMechanisms(admin: Admin, name: string): Promise<ScramMechanism[]> {
  const mechanisms = await mechanismsOf(admin, name);
  if (mechanisms.length > 0) return mechanisms;
  throw new Error(`User '${name}' does not exist. Run 'naru user list' to list users.`);
}
