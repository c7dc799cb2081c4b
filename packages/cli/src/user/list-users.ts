import type { Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import type { ListOptions } from "./user-options.ts";

interface UserRow {
  readonly name: string;
  readonly mechanisms: readonly string[];
  readonly quotas: Readonly<Record<string, number>>;
}

const columns: readonly Column<UserRow>[] = [
  { title: "USER", cell: ({ name }) => name },
  { title: "MECHANISMS", cell: ({ mechanisms }) => mechanisms.join(",") || "-" },
  {
    title: "QUOTAS",
    cell: ({ quotas }) =>
      Object.entries(quotas)
        .map((quota) => quota.join("="))
        .join(",") || "-",
  },
];

/** Runs `user list`. Returns 0 even if there are no users. */
export async function listUsers(options: ListOptions, services: Services, io: Io): Promise<number> {
  const [users, userQuotas] = await withKafka(services, options, (kafka) => {
    const admin = kafka.admin();
    return Promise.all([
      admin.describeUserScramCredentials(),
      admin.describeClientQuotas({ components: [{ entityType: "user" }], strict: true }),
    ]);
  });

  const mechanisms = new Map(
    users.map(({ user, credentials }) => [
      user,
      credentials.map((credential) => credential.mechanism),
    ]),
  );
  const quotas = new Map(
    userQuotas.map((quota) => [quota.entity.user ?? "<default>", quota.quotas]),
  );
  const rows = [...new Set([...mechanisms.keys(), ...quotas.keys()])].toSorted().map((name) => ({
    name,
    mechanisms: mechanisms.get(name) ?? [],
    quotas: quotas.get(name) ?? {},
  }));

  if (options.json) io.out(JSON.stringify(rows));
  else if (rows.length === 0) io.err("No users found. Create one with 'naru user create NAME'.");
  else for (const line of table(columns, rows)) io.out(line);
  return 0;
}
