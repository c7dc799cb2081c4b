import {
  scramMechanisms,
  type ToolAdmin,
  type UserScramCredentialAlteration,
} from "@naru/client/tools";
import { ProtocolError } from "@naru/protocol";
import type { Io } from "../../io.ts";
import { javaException, javaMessage } from "../framework/java-exception.ts";
import { withApiName } from "./unsupported-api.ts";
import type { ChangedConfigs } from "./changed-configs.ts";

type ScramMechanism = keyof typeof scramMechanisms;

const DEFAULT_ITERATIONS = 4096;
const ITERATIONS_MIN = 4096;

/** Whether a key is the name of a mechanism. */
export function isScram(key: string): key is ScramMechanism {
  return Object.hasOwn(scramMechanisms, key);
}

/** Runs --describe for these users, or for all with SCRAM credentials. Returns the exit code. */
export async function describeScram(
  admin: ToolAdmin,
  users: readonly string[],
  io: Io,
): Promise<number> {
  const request = admin.describeScramCredentials(users.length === 0 ? undefined : users);
  const described = await withApiName("DescribeUserScramCredentials", request);

  for (const { name, error, message, credentials } of described) {
    if (error === "RESOURCE_NOT_FOUND") continue;
    if (error === "NONE") {
      const texts = credentials.map(
        ({ mechanism, iterations }) => `${mechanism}=iterations=${iterations}`,
      );
      io.out(`SCRAM credential configs for user-principal '${name}' are ${texts.join(", ")}`);
    } else {
      const reason = message ?? javaMessage(error);
      const [, exception = ""] = /(\w+):/.exec(javaException(error, reason)) ?? [];
      io.out(
        `Error retrieving SCRAM credential configs for user-principal '${name}': ${exception}: ${reason}`,
      );
    }
  }
  return described.every(({ error }) => error === "NONE" || error === "RESOURCE_NOT_FOUND") ? 0 : 1;
}

/** Runs --alter for a user's credentials. The password is salted locally and never sent. */
export async function alterScram(
  admin: ToolAdmin,
  user: string,
  { added, deleted }: ChangedConfigs,
): Promise<void> {
  const upsertions = [...added].flatMap(([key, value]) =>
    isScram(key) ? [{ user, ...credentialOf(key, value) }] : [],
  );
  const deletions = deleted
    .filter(isScram)
    .map((mechanism) => ({ user, mechanism, password: null }));
  const request = admin.alterScramCredentials([...deletions, ...upsertions]);
  await withApiName("AlterUserScramCredentials", request);
}

/** Parses `[iterations=8192,password=secret]`. The iteration count is optional. */
function credentialOf(
  mechanism: ScramMechanism,
  text: string,
): Omit<UserScramCredentialAlteration, "user"> {
  const [matched, count, password] = /^(?:iterations=(-?\d*),)?password=(.*)$/.exec(text) ?? [];
  if (matched === undefined || password === undefined) {
    const enumName = mechanism.replaceAll("-", "_");
    throw new Error(`Invalid credential property ${enumName}=${text}`);
  }

  if (count === "" || count === "-") throw new Error(`For input string: "${count}"`);
  const iterations = count === undefined || count === "-1" ? DEFAULT_ITERATIONS : Number(count);
  if (iterations < ITERATIONS_MIN) {
    throw new Error(
      `Iterations ${iterations} is less than the minimum ${ITERATIONS_MIN} required for ${mechanism}`,
    );
  }
  if (password === "") {
    throw new ProtocolError("UNACCEPTABLE_CREDENTIAL", "Password must not be empty");
  }

  return { mechanism, iterations, password };
}
