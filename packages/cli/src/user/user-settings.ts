import { printText, type Io } from "../io.ts";
import { addressText } from "../name-of.ts";
import { withKafka, type Services } from "../services.ts";
import { clientSnippets } from "./client-snippets.ts";
import { requireUserMechanisms } from "./find-user.ts";
import { readPassword } from "./passwords.ts";
import type { SettingsOptions } from "./user-options.ts";

/** Runs `user settings`. Fails if the user does not exist. */
export async function userSettings(
  options: SettingsOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const password = await readPassword(options.passwordFile, services, io);

  return withKafka(services, options, async (kafka, { ssl = false }) => {
    const admin = kafka.admin();
    const mechanism = (await requireUserMechanisms(admin, options.name)).toSorted().at(-1)!;
    const { nodes } = await admin.describeCluster();
    const servers = nodes.map(addressText);

    const pems = typeof ssl === "object" && ssl.ca !== undefined ? [ssl.ca].flat() : undefined;
    const ca = pems?.map((pem) => Buffer.from(pem).toString().trim()).join("\n");
    const login = { servers, hasTls: ssl !== false, ca, mechanism, user: options.name, password };

    printText(io, clientSnippets[options.for](login).join("\n"));
    if (password === undefined) {
      io.err(
        options.for === "java"
          ? "Replace PASSWORD with the user's password."
          : "This code reads the password from KAFKA_PASSWORD.",
      );
    }
    return 0;
  });
}
