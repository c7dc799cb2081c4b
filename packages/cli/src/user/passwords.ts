import { decodeText } from "@naru/config";
import type { Random } from "@naru/runtime";
import type { Io } from "../io.ts";
import type { Services } from "../services.ts";

/** Letters and digits only: no shell, properties file or client has to escape them. */
const SIGNS = "ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz23456789";
/** 140 bits. */
const LENGTH = 24;
const FILE_BYTES_MAX = 4_096;

export function newPassword(random: Random): string {
  return Array.from({ length: LENGTH }, () => SIGNS[random.integer(SIGNS.length)]).join("");
}

/** The password of --password-file, without the end of its line; undefined without that flag. */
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
  const password = decodeText(bytes, `--password-file ${file}`).replace(/\n$/, "");
  if (/^.+$/.test(password) && bytes.length <= FILE_BYTES_MAX) return password;
  throw new Error(`--password-file ${file}: expected one line, with the password.`);
}
