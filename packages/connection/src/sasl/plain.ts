import { bytesOf, loginError, type Exchange } from "./exchange.ts";
import type { PasswordLogin } from "./sasl-options.ts";

/** Authenticates with SASL/PLAIN (RFC 4616), which sends the password in clear text. */
export async function plainLogin(
  { username, password }: PasswordLogin,
  exchange: Exchange,
): Promise<void> {
  if (username.includes("\0") || password.includes("\0")) {
    throw loginError("PLAIN: the username and password must not contain a NUL character.");
  }
  await exchange(bytesOf(`\0${username}\0${password}`));
}
