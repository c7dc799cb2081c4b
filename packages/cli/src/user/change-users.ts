import type { Admin } from "@naru/client";
import type { Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import { requireUserMechanisms, mechanismsOf } from "./find-user.ts";
import { newPassword, readPassword } from "./passwords.ts";
import type { AlterOptions, CreateOptions } from "./user-options.ts";

/** Runs `user create`. Fails if the user exists. Only a generated password goes to stdout. */
export async function createUser(
  options: CreateOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { name: user, mechanism } = options;
  const suppliedPassword = await readPassword(options.passwordFile, services, io);
  const password = suppliedPassword ?? newPassword(services.runtime.random);

  return withKafka(services, options, async (kafka) => {
    const admin = kafka.admin();
    if ((await mechanismsOf(admin, user)).includes(mechanism)) {
      throw new Error(
        `User ${user} already exists. To change the password, run 'naru user alter ${user} --new-password'.`,
      );
    }

    await admin.alterUserScramCredentials([{ user, mechanism, password }]);
    printResult(`Created user ${user}.`, suppliedPassword === undefined ? password : undefined, io);
    return 0;
  });
}

/** Runs `user alter`. Quotas need no SCRAM user, as they also apply to mTLS and OAuth users. */
export async function alterUser(
  options: AlterOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { name: user } = options;
  const quotas = quotasOf(options);
  const suppliedPassword = await readPassword(options.passwordFile, services, io);
  const generated =
    options.newPassword && suppliedPassword === undefined
      ? newPassword(services.runtime.random)
      : undefined;
  const password = suppliedPassword ?? generated;
  if (password === undefined && Object.keys(quotas).length === 0) {
    throw new Error("Nothing to alter: expected --new-password, --password-file or a quota.");
  }

  return withKafka(services, options, async (kafka) => {
    const admin = kafka.admin();
    if (Object.keys(quotas).length > 0)
      await admin.alterClientQuotas([{ entity: { user }, quotas }]);
    if (password !== undefined) await setPassword(admin, user, password);
    printResult(`Altered user ${user}.`, generated, io);
    return 0;
  });
}

/** Sets or deletes the password for each of the user's mechanisms, one per request. */
export async function setPassword(
  admin: Admin,
  user: string,
  password: string | null,
): Promise<void> {
  for (const mechanism of await requireUserMechanisms(admin, user)) {
    await admin.alterUserScramCredentials([{ user, mechanism, password }]);
  }
}

function printResult(message: string, generated: string | undefined, io: Io): void {
  io.err(generated === undefined ? message : `${message} The password is shown only once:`);
  if (generated !== undefined) io.out(generated);
}

function quotasOf(options: AlterOptions): Record<string, number | null> {
  const texts = {
    producer_byte_rate: options.produceRate,
    consumer_byte_rate: options.consumeRate,
    request_percentage: options.requestPercentage,
    controller_mutation_rate: options.mutationRate,
  };
  return Object.fromEntries(
    Object.entries(texts).flatMap(([key, text]) =>
      text === undefined ? [] : [[key, parseQuota(text)]],
    ),
  );
}

/** Parses a quota. `10MB` is 10,000,000, `10MiB` is 10,485,760, and `none` is null. */
function parseQuota(text: string): number | null {
  if (text === "none") return null;
  const [, number, unit, binary] =
    /^(\d+(?:\.\d+)?)(?:([KMG])(I)?)?B?$/.exec(text.toUpperCase()) ?? [];
  if (number === undefined)
    throw new Error(`Quota: found '${text}', expected a number, a size such as 10MB, or none.`);
  if (unit === undefined) return Number(number);
  return Math.round(
    Number(number) * (binary === undefined ? 1_000 : 1_024) ** " KMG".indexOf(unit),
  );
}
