import { decodeText } from "@naru/config";
import type { Random } from "@naru/runtime";
import type { Io } from "../io.ts";
import type { Services } from "../services.ts";

/** Only letters and digits, so that a password needs no escaping in a shell or config file. */
const ALPHABET = "ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz23456789";
/** Gives about 140 bits of entropy. */
const LENGTH = 24;
const FILE_BYTES_MAX = 4_096;

export function newPassword(random: Random): string {
  return Array.from({ length: LENGTH }, () => ALPHABET[random.integer(ALPHABET.length)]).join("");
}

/** Returns the one line of --password-file, or undefined if the flag is omitted. */
export async function readPassword(
  file: string | undefined,
  services: Services,
  io: Io,
): Promise<string | undefined> {
  if (file === undefined) return undefined;
  let bytes = Buffer.alloc(0);
  for await (const chunk of file === "-" ? io.input : services.readFile(file)) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length > FILE_BYTES_MAX) break;
  }
  const password = decodeText(bytes, `--password-file ${file}`).replace(/\n\s*$/, "");
  if (!/^.+$/.test(password) || bytes.length > FILE_BYTES_MAX)
    throw new Error(`--password-file ${file}: expected one line, with the password.`);

  if (password !== password.trim())
    io.err(
      `--password-file ${file}: the line starts or ends with whitespace, which is part of the password.`,
    );
  return password;
}
