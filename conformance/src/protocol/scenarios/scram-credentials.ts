import { adminCalls as admin } from "@naru/harness/wire/admin-calls";
import { errorName } from "@naru/harness/wire/topic";
import type { Scenario } from "./scenario.ts";

const SHA_256 = 1;
const SHA_512 = 2;
const bytes = new Uint8Array(32).fill(7);
const credential = (name: string, mechanism = SHA_256, iterations = 4096) => ({
  name,
  mechanism,
  iterations,
  salt: bytes,
  saltedPassword: bytes,
});

const credentialChanges: readonly (readonly [
  string,
  {
    readonly deletions?: { name: string; mechanism: number }[];
    readonly upsertions?: ReturnType<typeof credential>[];
  },
])[] = [
  ["a user", { upsertions: [credential("a")] }],
  ["another mechanism", { upsertions: [credential("a", SHA_512, 8192)] }],
  ["again", { upsertions: [credential("a", SHA_256, 5000)] }],
  ["two", { upsertions: [credential("b"), credential("c")] }],
  ["few iterations", { upsertions: [credential("d", SHA_256, 4095)] }],
  ["many iterations", { upsertions: [credential("d", SHA_256, 16_385)] }],
  ["an unknown mechanism", { upsertions: [credential("d", 3)] }],
  ["mechanism 0", { upsertions: [credential("d", 0)] }],
  ["nobody", { upsertions: [credential("")] }],
  ["a user twice", { upsertions: [credential("d"), credential("d", SHA_512)] }],
  [
    "set and deleted",
    { upsertions: [credential("b", SHA_512)], deletions: [{ name: "b", mechanism: SHA_256 }] },
  ],
  [
    "one of each",
    { upsertions: [credential("e")], deletions: [{ name: "c", mechanism: SHA_256 }] },
  ],
  [
    "good and bad",
    { upsertions: [credential("f"), credential("g", 9)], deletions: [{ name: "h", mechanism: 1 }] },
  ],
  ["delete nobody's", { deletions: [{ name: "x", mechanism: SHA_256 }] }],
  ["delete another mechanism", { deletions: [{ name: "e", mechanism: SHA_512 }] }],
  ["delete an unknown mechanism", { deletions: [{ name: "e", mechanism: 9 }] }],
  ["delete an empty name", { deletions: [{ name: "", mechanism: SHA_256 }] }],
  [
    "delete twice",
    {
      deletions: [
        { name: "e", mechanism: SHA_256 },
        { name: "e", mechanism: SHA_256 },
      ],
    },
  ],
  ["no salt", { upsertions: [{ ...credential("i"), salt: new Uint8Array() }] }],
  ["no password", { upsertions: [{ ...credential("i"), saltedPassword: new Uint8Array() }] }],
  ["nothing", {}],
];

/** Sets, deletes and describes SCRAM credentials with valid and invalid requests. */
export async function probeCredentials(scenario: Scenario): Promise<void> {
  const describe = async (label: string, users: string[] | null): Promise<void> =>
    scenario.probe(`DescribeUserScramCredentials: ${label}`, async (connection) => {
      const draft = { users: users?.map((name) => ({ name })) ?? null };
      const response = await connection.response(admin.describeUserScramCredentials, 0, draft);
      // Kafka returns users and mechanisms in hash table order.
      const results = response.results
        .map(({ credentialInfos, ...result }) => ({
          ...result,
          credentialInfos: credentialInfos.toSorted((a, b) => a.mechanism - b.mechanism),
        }))
        .toSorted((a, b) => (a.user < b.user ? -1 : 1));
      return { ...response, results };
    });
  await describe("all users, before any exists", null);
  for (const [label, { deletions = [], upsertions = [] }] of credentialChanges) {
    await scenario.probe(`AlterUserScramCredentials: ${label}`, async (connection) => {
      const draft = { deletions, upsertions };
      const { results } = await connection.response(admin.alterUserScramCredentials, 0, draft);
      return results
        .map(({ user: name, errorCode, errorMessage }) => [
          name,
          errorName(errorCode),
          errorMessage,
        ])
        .toSorted(([a], [b]) => (a! < b! ? -1 : 1));
    });
  }
  await describe("all users", null);
  await describe("an empty list", []);
  await describe("two existing users", ["b", "a"]);
  await describe("an existing and an unknown user", ["a", "x"]);
  await describe("the same user twice", ["a", "a"]);
  await describe("an empty name", [""]);
}
