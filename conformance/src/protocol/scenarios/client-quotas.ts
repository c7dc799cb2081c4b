import { until } from "@naru/harness/waiting";
import { adminCalls as admin } from "@naru/harness/wire/admin-calls";
import { errorName } from "@naru/harness/wire/topic";
import type { Scenario } from "./scenario.ts";

type Entity = { readonly entityType: string; readonly entityName: string | null };
type Change = { readonly key: string; readonly value: number; readonly remove: boolean };

const user = (entityName: string | null): Entity => ({ entityType: "user", entityName });
const client = (entityName: string | null): Entity => ({ entityType: "client-id", entityName });
const address = (entityName: string | null): Entity => ({ entityType: "ip", entityName });
const set = (key: string, value: number): Change => ({ key, value, remove: false });
const remove = (key: string): Change => ({ key, value: 0, remove: true });

const RATE = "producer_byte_rate";

const quotas: readonly (readonly [string, readonly Entity[], readonly Change[]])[] = [
  ["a user", [user("a")], [set(RATE, 1024), set("consumer_byte_rate", 2048)]],
  ["a user again", [user("a")], [set(RATE, 1025)]],
  ["a user's client", [user("a"), client("c")], [set("request_percentage", 12.5)]],
  ["a client of a user", [client("d"), user("a")], [set(RATE, 7)]],
  ["all users", [user(null)], [set("controller_mutation_rate", 0.5)]],
  ["all users' clients", [user(null), client(null)], [set(RATE, 8)]],
  ["a client", [client("c")], [set(RATE, 9)]],
  ["an address", [address("127.0.0.1")], [set("connection_creation_rate", 10)]],
  ["all addresses", [address(null)], [set("connection_creation_rate", 11)]],
  ["an address of the newer kind", [address("::1")], [set("connection_creation_rate", 12)]],
  ["no address", [address("no such host.")], [set("connection_creation_rate", 10)]],
  ["an address and a user", [address("127.0.0.1"), user("a")], [set(RATE, 10)]],
  ["an address's bytes", [address("127.0.0.1")], [set(RATE, 10)]],
  ["a user's connections", [user("a")], [set("connection_creation_rate", 10)]],
  ["nobody", [], [set(RATE, 1)]],
  ["an unknown kind", [{ entityType: "group", entityName: "g" }], [set(RATE, 1)]],
  ["a user twice", [user("a"), user("b")], [set(RATE, 1)]],
  ["an empty user", [user("")], [set(RATE, 1)]],
  ["an empty client", [user("a"), client("")], [set(RATE, 1)]],
  ["an unknown key", [user("a")], [set("no_such_rate", 1)]],
  ["zero", [user("b")], [set(RATE, 0)]],
  ["less than zero", [user("b")], [set(RATE, -1)]],
  ["half a byte", [user("b")], [set(RATE, 1.5)]],
  ["not a number", [user("b")], [set(RATE, Number.NaN)]],
  ["more than a long", [user("b")], [set(RATE, 1e30)]],
  ["half a connection", [address("127.0.0.1")], [set("connection_creation_rate", 1.5)]],
  ["more connections than an int", [address("127.0.0.1")], [set("connection_creation_rate", 1e10)]],
  ["a good and a bad one", [user("e")], [set("consumer_byte_rate", 5), set(RATE, -1)]],
  ["the same key twice", [user("f")], [set(RATE, 5), set(RATE, 6)]],
  ["set and removed", [user("g")], [set(RATE, 5), remove(RATE)]],
  ["remove", [client("c")], [remove(RATE)]],
  ["remove what is not set", [client("z")], [remove(RATE)]],
  ["remove an unknown key", [client("z")], [remove("no_such_rate")]],
  ["nothing", [client("z")], []],
];

const EXACT = 0;
const DEFAULT = 1;
const ANY = 2;
const match = (entityType: string, matchType: number, name: string | null = null) => ({
  entityType,
  matchType,
  match: name,
});

const quotaFilters: readonly (readonly [string, readonly ReturnType<typeof match>[]])[] = [
  ["everything", []],
  ["a user", [match("user", EXACT, "a")]],
  ["the default user", [match("user", DEFAULT)]],
  ["any user", [match("user", ANY)]],
  ["any client", [match("client-id", ANY)]],
  ["a user's clients", [match("user", EXACT, "a"), match("client-id", ANY)]],
  ["an address", [match("ip", EXACT, "127.0.0.1")]],
  ["any address", [match("ip", ANY)]],
  ["an address and a user", [match("ip", ANY), match("user", ANY)]],
  ["an unknown kind", [match("group", ANY)]],
  ["an empty kind", [match("", ANY)]],
  ["a user twice", [match("user", ANY), match("user", EXACT, "a")]],
  ["an unknown match", [match("user", 7)]],
  ["a name to the default", [match("user", DEFAULT, "a")]],
  ["a name to any", [match("user", ANY, "a")]],
  ["no name", [match("user", EXACT)]],
];

/** Sets, removes and describes client quotas with valid and invalid requests. */
export async function probeQuotas(scenario: Scenario): Promise<void> {
  const alter = async (
    label: string,
    version: number,
    entries: { entity: Entity[]; ops: Change[] }[],
    validateOnly = false,
  ): Promise<void> =>
    scenario.probe(`AlterClientQuotas ${version}: ${label}`, async (connection) => {
      const draft = { entries, validateOnly };
      const response = await connection.response(admin.alterClientQuotas, version, draft);
      return response.entries
        .map(({ errorCode, errorMessage, entity }) =>
          [entityText(entity), errorName(errorCode), errorMessage].join(" "),
        )
        .toSorted();
    });
  await alter("only looked at", 1, [{ entity: [user("v")], ops: [set(RATE, 5)] }], true);
  await alter("wrong, and only looked at", 1, [{ entity: [user("v")], ops: [set(RATE, 0)] }], true);
  for (const [label, entity, ops] of quotas) {
    await alter(label, 1, [{ entity: [...entity], ops: [...ops] }]);
  }
  await alter("a good one beside a bad one", 1, [
    { entity: [user("bad")], ops: [set(RATE, 0)] },
    { entity: [user("good")], ops: [set(RATE, 1)] },
  ]);
  const duplicatedEntry = { entity: [client("k"), user("k")], ops: [set(RATE, 3)] };
  await alter("an entity twice", 1, [duplicatedEntry, duplicatedEntry]);
  await alter("none", 0, []);
  // Apache Kafka's broker applies a change some time after its controller responds.
  await scenario.probe("DescribeClientQuotas 1: the last change", (connection) =>
    until("the last change of a quota", 10_000, async () => {
      const draft = { components: [match("user", EXACT, "k")], strict: false };
      const { entries } = await connection.response(admin.describeClientQuotas, 1, draft);
      return entries?.map(formatQuota)[0];
    }),
  );
  for (const [label, components] of quotaFilters) {
    for (const strict of [false, true]) {
      await scenario.probe(
        `DescribeClientQuotas ${strict ? "1, strictly" : 0}: ${label}`,
        async (connection) => {
          const draft = { components: [...components], strict };
          const version = strict ? 1 : 0;
          const response = await connection.response(admin.describeClientQuotas, version, draft);
          const { errorCode, errorMessage, entries } = response;
          return [errorName(errorCode), errorMessage, entries?.map(formatQuota).toSorted() ?? null];
        },
      );
    }
  }
}

/** Formats a quota entry with sorted values, because Kafka returns them in hash table order. */
function formatQuota(entry: {
  readonly entity: readonly Entity[];
  readonly values: readonly { readonly key: string; readonly value: number }[];
}): string {
  const values = entry.values.map(({ key, value }) => `${key}=${value}`);
  return `${entityText(entry.entity)} ${values.toSorted().join()}`;
}

function entityText(entity: readonly Entity[]): string {
  const parts = entity.map(({ entityType, entityName }) => `${entityType}=${entityName}`);
  return parts.toSorted().join();
}
