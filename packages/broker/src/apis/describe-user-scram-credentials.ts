// DescribeUserScramCredentials, api key 50, version 0 (KIP-554).
import { codeOf } from "@naru/protocol";
import {
  decodeDescribeUserScramCredentialsRequest,
  encodeDescribeUserScramCredentialsResponse,
  type DescribeUserScramCredentialsRequest,
  type DescribeUserScramCredentialsResponseDescribeUserScramCredentialsResultDraft as Described,
  type DescribeUserScramCredentialsResponseDraft,
} from "@naru/protocol/messages/describe-user-scram-credentials";

import type { ScramCredentialsImage } from "../metadata/scram-credentials-image.ts";
import { onCluster } from "../security/required-acls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/**
 * Lists the SCRAM mechanisms and iteration counts of the named users, or of all users if none is
 * named. Never returns keys.
 */
export function describeUserScramCredentialsApi(
  broker: Pick<ApiBroker, "image">,
): Api<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponseDraft> {
  return {
    key: 50,
    name: "DescribeUserScramCredentials",
    minVersion: 0,
    maxVersion: 0,
    requiredAcls: [onCluster("DESCRIBE")],
    decode: decodeDescribeUserScramCredentialsRequest,
    handle: ({ users }) => {
      const { scramCredentials } = broker.image();
      const userNames = users?.map(({ name }) => name) ?? [];
      const requested = userNames.length === 0 ? scramCredentials.users() : new Set(userNames);
      const results = [...requested].map((user) => {
        const isRepeated = userNames.indexOf(user) !== userNames.lastIndexOf(user);
        return isRepeated ? duplicateUserError(user) : describeUser(user, scramCredentials);
      });

      return { throttleTimeMs: 0, errorCode: codeOf("NONE"), errorMessage: "", results };
    },
    encode: encodeDescribeUserScramCredentialsResponse,
    errorResponse: ({ users }, error, errorMessage) => ({
      throttleTimeMs: 0,
      errorCode: codeOf(error),
      errorMessage,
      results: (users ?? []).map(() => ({
        user: "",
        errorCode: codeOf(error),
        errorMessage,
        credentialInfos: [],
      })),
    }),
  };
}

function describeUser(user: string, credentials: ScramCredentialsImage): Described {
  const found = credentials.of(user);
  if (found.length === 0) {
    const errorMessage = `Attempt to describe a user credential that does not exist: ${user}`;
    return { user, errorCode: codeOf("RESOURCE_NOT_FOUND"), errorMessage, credentialInfos: [] };
  }
  const credentialInfos = found.map(({ mechanism, iterations }) => ({ mechanism, iterations }));
  return { user, errorCode: codeOf("NONE"), errorMessage: "", credentialInfos };
}

function duplicateUserError(user: string): Described {
  const errorMessage = `Cannot describe SCRAM credentials for the same user twice in a single request: ${user}`;
  return { user, errorCode: codeOf("DUPLICATE_RESOURCE"), errorMessage, credentialInfos: [] };
}
