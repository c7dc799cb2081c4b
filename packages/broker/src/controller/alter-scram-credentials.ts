/**
 * AlterUserScramCredentials (KIP-554). The client sends a salted password. The controller stores
 * only two keys derived from it (RFC 5802), which are not enough to authenticate as the user:
 *
 *   ClientKey = HMAC(salted password, "Client Key")   StoredKey = H(ClientKey)
 *   ServerKey = HMAC(salted password, "Server Key")
 */
import { codeOf, type ApiError } from "@naru/protocol";
import type {
  AlterUserScramCredentialsRequestDraft,
  AlterUserScramCredentialsRequestScramCredentialDeletionDraft as Deletion,
  AlterUserScramCredentialsRequestScramCredentialUpsertionDraft as Upsertion,
  AlterUserScramCredentialsResponse,
} from "@naru/protocol/messages/alter-user-scram-credentials";
import { TextEncoder, type Crypto } from "@naru/runtime";
import { draftRecord, type MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { scramDigests } from "../metadata/scram-credentials-image.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";

/**
 * The minimum is from RFC 7677 and the maximum is Kafka's. They bound the cost of authentication.
 */
const ITERATIONS_MIN = 4_096;
const ITERATIONS_MAX = 16_384;

const CLIENT_KEY = new TextEncoder().encode("Client Key");
const SERVER_KEY = new TextEncoder().encode("Server Key");

type Outcome = ApiError | MetadataRecordDraft;

/** Sets and deletes SCRAM credentials. A request may change one credential of each user. */
export function alterScramCredentials(
  view: ControllerView,
  { deletions, upsertions }: AlterUserScramCredentialsRequestDraft,
): ControllerStep<AlterUserScramCredentialsResponse> {
  const outcomes = new Map<string, Outcome>();
  const add = (user: string, outcome: () => Outcome): void => {
    const before = outcomes.get(user);
    if (before === undefined) outcomes.set(user, outcome());
    else if (!("error" in before)) outcomes.set(user, duplicateError);
  };

  for (const deletion of deletions) add(deletion.name, () => deleteCredential(view, deletion));
  for (const upsertion of upsertions)
    add(upsertion.name, () => upsertCredential(view.crypto, upsertion));

  const response = {
    throttleTimeMs: 0,
    results: [...outcomes].map(([user, outcome]) => {
      const { error, message } = "error" in outcome ? outcome : success;
      return { user, errorCode: codeOf(error), errorMessage: message };
    }),
  };
  const records = [...outcomes.values()].flatMap((outcome) => ("error" in outcome ? [] : outcome));
  return { records, response };
}

const success: ApiError = { error: "NONE", message: null };
const duplicateError: ApiError = {
  error: "DUPLICATE_RESOURCE",
  message: "A user credential cannot be altered twice in the same request",
};

function deleteCredential({ image }: ControllerView, { name, mechanism }: Deletion): Outcome {
  const validationError = credentialError(name, mechanism);
  if (validationError !== undefined) return validationError;
  if (!image.scramCredentials.has(name, mechanism)) {
    const message = "Attempt to delete a user credential that does not exist";
    return { error: "RESOURCE_NOT_FOUND", message };
  }
  return draftRecord("RemoveUserScramCredentialRecord", 0, { name, mechanism });
}

function upsertCredential(crypto: Crypto, upsertion: Upsertion): Outcome {
  const { name, mechanism, iterations, saltedPassword } = upsertion;
  const validationError = credentialError(name, mechanism);
  if (validationError !== undefined) return validationError;
  if (iterations < ITERATIONS_MIN) return unacceptableCredential("Too few iterations");
  if (iterations > ITERATIONS_MAX) return unacceptableCredential("Too many iterations");
  if (saltedPassword.length === 0) return unacceptableCredential("The salted password is empty");
  return scramCredentialRecord(crypto, upsertion);
}

/** A user's salted password for a supported SCRAM mechanism. */
export type ScramUpsertion = Upsertion;

/** Creates the credential record, with the keys derived from the salted password. */
export function scramCredentialRecord(
  crypto: Crypto,
  upsertion: ScramUpsertion,
): MetadataRecordDraft {
  const { name, mechanism, iterations, salt, saltedPassword } = upsertion;
  const digest = scramDigests.get(mechanism)!;
  return draftRecord("UserScramCredentialRecord", 0, {
    name,
    mechanism,
    salt,
    storedKey: crypto.hash(digest, crypto.hmac(digest, saltedPassword, CLIENT_KEY)),
    serverKey: crypto.hmac(digest, saltedPassword, SERVER_KEY),
    iterations,
  });
}

function credentialError(user: string, mechanism: number): ApiError | undefined {
  if (user === "") return unacceptableCredential("Username must not be empty");
  return scramDigests.has(mechanism) ? undefined : unknownMechanism;
}

const unknownMechanism: ApiError = {
  error: "UNSUPPORTED_SASL_MECHANISM",
  message: "Unknown SCRAM mechanism",
};

function unacceptableCredential(message: string): ApiError {
  return { error: "UNACCEPTABLE_CREDENTIAL", message };
}
