import type { Email } from "./email.ts";

/** A fake mail server. One domain fails the first two attempts, and another always fails. */
export class MailServer {
  readonly #tries = new Map<number, number>();

  async send({ id, to }: Email): Promise<void> {
    const tries = (this.#tries.get(id) ?? 0) + 1;
    this.#tries.set(id, tries);
    if (to.endsWith("@busy.example") && tries <= 2) throw new Error("busy.example is busy");
    if (to.endsWith("@gone.example")) throw new Error("there is no gone.example");
  }
}
