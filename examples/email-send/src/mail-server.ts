import type { Email } from "./email.ts";

/** A fake mail server. One domain fails the first two attempts, and another always fails. */
export class MailServer {
  readonly #attempts = new Map<number, number>();

  async send({ id, to }: Email): Promise<void> {
    const attempts = (this.#attempts.get(id) ?? 0) + 1;
    this.#attempts.set(id, attempts);
    if (to.endsWith("@busy.example") && attempts <= 2) throw new Error("busy.example is busy");
    if (to.endsWith("@gone.example")) throw new Error("there is no gone.example");
  }
}
