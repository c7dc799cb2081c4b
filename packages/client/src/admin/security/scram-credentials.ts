import { alterUserScramCredentialsCall } from "@naru/protocol/messages/alter-user-scram-credentials";
import { describeUserScramCredentialsCall } from "@naru/protocol/messages/describe-user-scram-credentials";
import { TextEncoder } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";
import { throwErrorOf, valuesOrErrors } from "../calls/item-results.ts";
import { callRouted, valuesOrThrow, type BatchedCall } from "../calls/batched-call.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { controller, requestAt } from "../calls/routing.ts";
import { nameOf } from "../calls/wire-names.ts";

/** Kafka's numeric ids for the SCRAM mechanisms. */
export const scramMechanisms = { "SCRAM-SHA-256": 1, "SCRAM-SHA-512": 2 } as const;
const digests = { "SCRAM-SHA-256": "sha256", "SCRAM-SHA-512": "sha512" } as const;

/** Kafka accepts 4,096 to 16,384 iterations. */
const DEFAULT_ITERATIONS = 4_096;
const SALT_BYTES = 24;

/** A user's SCRAM credentials, without the secrets. */
export interface UserScramCredentials {
  readonly user: string;
  readonly credentials: readonly ScramCredentialInfo[];
}

/** The public parameters of a SCRAM credential. */
export interface ScramCredentialInfo {
  readonly mechanism: keyof typeof scramMechanisms | "unknown";
  readonly iterations: number;
}

/** Sets or deletes a password. The client salts and hashes it, and never sends the password. */
export interface UserScramCredentialAlteration {
  readonly user: string;
  readonly mechanism: keyof typeof scramMechanisms;
  /** null deletes the credential. */
  readonly password: string | null;
  /** Number of hash iterations. Default: 4,096. */
  readonly iterations?: number | undefined;
  /** Default: 24 random bytes. */
  readonly salt?: Uint8Array | undefined;
}

/** Describes the credentials of the given users, or of all users that have credentials. */
export async function describeUserScramCredentials(
  cluster: Cluster,
  users: readonly string[] | undefined,
  options: AdminCallOptions,
): Promise<UserScramCredentials[]> {
  const failureText = "users were not described";
  const results = await callRouted(cluster, { failureText, route: controller }, options, (nodeId) =>
    requestCredentials(cluster, nodeId, users),
  );
  return valuesOrThrow(failureText, results);
}

export async function requestCredentials(
  cluster: Cluster,
  nodeId: number,
  users: readonly string[] | undefined,
): Promise<(UserScramCredentials | Error)[]> {
  const requested = users?.map((name) => ({ name })) ?? null;
  const response = await requestAt(cluster, nodeId, describeUserScramCredentialsCall, {
    users: requested,
  });
  throwErrorOf("SCRAM credentials", response);

  return valuesOrErrors(users ?? response.results.map(({ user }) => user), {
    describe: (user) => `user ${user}`,
    resultFor: (user) => response.results.find((each) => each.user === user),
    valueOf: ({ user, credentialInfos }) => ({
      user,
      credentials: credentialInfos.map(({ mechanism, iterations }) => {
        return { mechanism: nameOf(scramMechanisms, mechanism), iterations };
      }),
    }),
  });
}

export function alterUserScramCredentialsOf(
  cluster: Cluster,
): BatchedCall<UserScramCredentialAlteration, void> {
  return {
    failureText: "credentials were not altered",
    route: controller,
    async send(nodeId, alterations) {
      const hashed = alterations.map((alteration) => credentialOf(cluster, alteration));
      const upsertions = (await Promise.all(hashed)).flat();
      const deletions = alterations
        .filter(({ password }) => password === null)
        .map(({ user, mechanism }) => ({ name: user, mechanism: scramMechanisms[mechanism] }));

      const response = await requestAt(cluster, nodeId, alterUserScramCredentialsCall, {
        deletions,
        upsertions,
      });

      return valuesOrErrors(alterations, {
        describe: ({ user }) => `user ${user}`,
        resultFor: ({ user }) => response.results.find((each) => each.user === user),
        valueOf: () => undefined,
      });
    },
  };
}

interface HashedCredential {
  readonly name: string;
  readonly mechanism: number;
  readonly iterations: number;
  readonly salt: Uint8Array;
  readonly saltedPassword: Uint8Array;
}

/** Returns the salted credential to upsert, or an empty list for a deletion. */
async function credentialOf(
  { runtime }: Cluster,
  { user, mechanism, password, ...rest }: UserScramCredentialAlteration,
): Promise<HashedCredential[]> {
  if (password === null) return [];
  // An undefined password, for example from an unset variable, would be hashed as an empty one.
  if (typeof password !== "string" || password === "") {
    throw new TypeError(
      `user ${user}: the password is missing. Pass a string, or null to delete the credential.`,
    );
  }

  const { iterations = DEFAULT_ITERATIONS } = rest;
  const salt = rest.salt ?? runtime.random.bytes(new Uint8Array(SALT_BYTES));
  const saltedPassword = await runtime.crypto.pbkdf2(digests[mechanism], {
    password: new TextEncoder().encode(password),
    salt,
    iterations,
  });
  return [{ name: user, mechanism: scramMechanisms[mechanism], iterations, salt, saltedPassword }];
}
