import { errorByCode, ProtocolError } from "@naru/protocol";
import type { Runtime } from "@naru/runtime";
import type { BrokerConfig } from "../../config/broker-config.ts";
import { hasRemoteController } from "../../config/config-checks.ts";
import { parseInitialUsers } from "../../config/initial-users.ts";
import { controllerCalls } from "../../controller/controller-calls.ts";
import type { ControllerChannel } from "../../controller/controller-channel.ts";
import { scramDigests } from "../../metadata/scram-credentials-image.ts";
import { utf8 } from "../../security/sasl/sasl-exchange.ts";
import { aclsOf, type TestSecurity } from "./test-security.ts";

/** A SCRAM-SHA-512 user that is created when the cluster has no user at all. */
export interface FirstUser {
  readonly name: string;
  /** Called only when the user is created. */
  readonly password: () => string;
  /** If true, sets the password even if the cluster already has users. */
  readonly resets?: boolean;
}

interface StartupContext {
  readonly runtime: Runtime;
  readonly controller: ControllerChannel;
  readonly config: BrokerConfig;
}

const SHA_512 = 2;
const ITERATIONS = 4_096;
/**
 * The same salt length as Naru's client uses, so that the first user cannot be identified by it.
 */
const SALT_BYTES = 24;

/** Creates the initial users and ACLs from the startup options. */
export async function createFirstUsers(
  context: StartupContext,
  {
    firstUser,
    security,
  }: { readonly firstUser?: FirstUser | undefined; readonly security?: TestSecurity | undefined },
): Promise<void> {
  const { scramCredentials, acls } = context.controller.image;
  if (firstUser !== undefined && (scramCredentials.size === 0 || firstUser.resets === true)) {
    await setPasswords(context, SHA_512, { [firstUser.name]: firstUser.password() });
  }

  const initialUsers = parseInitialUsers(context.config.naruScramInitialUsers) ?? {};
  if (scramCredentials.size === 0 && Object.keys(initialUsers).length > 0) {
    // A request may change only one credential of each user.
    for (const mechanism of scramDigests.keys())
      await setPasswords(context, mechanism, initialUsers);
  }
  // A broker that rejoins its cluster must not recreate users or ACLs that a test has deleted.
  if (
    security === undefined ||
    (hasRemoteController(context.config) && scramCredentials.size + acls.size > 0)
  )
    return;

  const creations = (security.acls ?? [])
    .flatMap(aclsOf)
    .map((acl) => ({ ...acl, resourcePatternType: acl.patternType }));
  await Promise.all([
    context.controller.request(controllerCalls.createAcls, { creations }).then(throwFirstError),
    ...Array.from(scramDigests.keys(), (mechanism) =>
      setPasswords(context, mechanism, security.users ?? {}),
    ),
  ]);
}

async function setPasswords(
  { runtime, controller }: StartupContext,
  mechanism: number,
  passwords: Readonly<Record<string, string>>,
): Promise<void> {
  const upsertions = await Promise.all(
    Object.entries(passwords).map(async ([name, password]) => {
      const saltParams = {
        salt: runtime.random.bytes(new Uint8Array(SALT_BYTES)),
        iterations: ITERATIONS,
      };
      const saltedPassword = await runtime.crypto.pbkdf2(scramDigests.get(mechanism)!, {
        ...saltParams,
        password: utf8(password),
      });
      return { name, mechanism, ...saltParams, saltedPassword };
    }),
  );

  throwFirstError(
    await controller.request(controllerCalls.alterUserScramCredentials, {
      deletions: [],
      upsertions,
    }),
  );
}

function throwFirstError(response: {
  readonly results: readonly { errorCode: number; errorMessage: string | null }[];
}): void {
  const failed = response.results.find(({ errorCode }) => errorCode !== 0);
  if (failed === undefined) return;
  const error = errorByCode(failed.errorCode);
  throw new ProtocolError(
    error,
    `The first users and ACLs could not be created: ${failed.errorMessage ?? error}`,
  );
}
