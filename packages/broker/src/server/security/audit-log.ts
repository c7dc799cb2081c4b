import { messageOf, type Clock, type Logger, type Timer } from "@naru/runtime";
import { dateAt } from "@naru/runtime/node";
import type { LoginReport } from "../../network/listener-security.ts";
import { namedAcl } from "../../security/acl-codes.ts";
import type { Refusal } from "../../security/authorizer.ts";
import type { AuditedChange, ChangeAuthor } from "../../security/guard.ts";

export interface AuditLogOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Appends to `naru.audit.file`; undefined without that key. */
  readonly append: ((text: string) => void) | undefined;
}

type AuditEvent = { readonly event: string } & Readonly<Record<string, unknown>>;

const WINDOW_MS = 1_000;
/** Different sentences in one window. A client can make up any number of them. */
const SENTENCES_MAX = 100;
const NAME_LENGTH_MAX = 256;
const TOO_MANY = "More refusals and failed logins came than are written one by one";

/**
 * Who did what: refusals and failed logins for the log, and those with logins and changes for the
 * audit file. A sentence is written at once, and then at most once a second, with a count.
 */
export class AuditLog {
  readonly #options: AuditLogOptions;
  /** The sentences of the last second, and how often each has come again. */
  readonly #recent = new Map<
    string,
    { readonly event: AuditEvent; readonly timer: Timer; count: number }
  >();
  #unwritten = "";
  #isFailing = false;

  constructor(options: AuditLogOptions) {
    this.#options = options;
  }

  refusal({
    deniedBy,
    principal,
    host,
    operation,
    resourceType,
    resourceName,
    apiName,
  }: Refusal): void {
    const acl =
      deniedBy &&
      Object.entries(namedAcl(deniedBy))
        .map((field) => field.join("="))
        .join(", ");
    const rule = acl === undefined ? "DefaultDeny" : `MatchingAcl(acl=StandardAcl[${acl}])`;
    const type = resourceType
      .toLowerCase()
      .replaceAll(/(?:^|_)(.)/g, (_, first: string) => first.toUpperCase());
    const name = shortened(resourceName);
    this.#warn(
      `Principal = ${principal} is Denied operation = ${operation} from host = ${host} ` +
        `on resource = ${type}:LITERAL:${name} for request = ${apiName} ` +
        `with resourceRefCount = 1 based on rule ${rule}`,
      {
        event: "refusal",
        principal,
        host,
        request: apiName,
        operation,
        resourceType,
        resourceName: name,
        rule,
      },
    );
  }

  login({ clientHost: host, listenerName: listener, mechanism, user, failure }: LoginReport): void {
    const principal = user === undefined ? undefined : `User:${shortened(user)}`;
    const who = { principal, host, listener, mechanism };
    if (failure === undefined) return this.#write({ event: "login", ...who });
    const [message, reason] = [failure.message, failure.reason].map(shortened);
    const as = principal === undefined ? "" : ` as ${principal}`;
    this.#warn(`Failed authentication with /${host} (${message}) on ${listener}${as}: ${reason}`, {
      event: "failed-login",
      ...who,
      reason,
    });
  }

  changed(
    { principal, clientHost: host, apiName: request }: ChangeAuthor,
    changes: Iterable<AuditedChange>,
  ): void {
    if (this.#options.append === undefined) return;
    for (const change of changes)
      this.#write({ event: "change", principal, host, request, ...change });
  }

  /** Writes the counts that are still held back. */
  close(): void {
    for (const [sentence, { event, timer, count }] of this.#recent) {
      timer.cancel();
      if (count > 0) this.#tell(sentence, event, count);
    }
    this.#recent.clear();
    this.#flush();
  }

  #warn(sentence: string, event: AuditEvent): void {
    const recent = this.#recent.get(sentence);
    if (recent !== undefined) recent.count += 1;
    else if (this.#recent.size < SENTENCES_MAX || sentence === TOO_MANY)
      this.#openWindow(sentence, event, 1);
    else this.#warn(TOO_MANY, { event: "left-out" });
  }

  #openWindow(sentence: string, event: AuditEvent, count: number): void {
    this.#tell(sentence, event, count);
    const timer = this.#options.clock.schedule(WINDOW_MS, () => {
      this.#recent.delete(sentence);
      if (recent.count > 0) this.#openWindow(sentence, event, recent.count);
    });
    const recent = { event, timer, count: 0 };
    this.#recent.set(sentence, recent);
  }

  #tell(sentence: string, event: AuditEvent, count: number): void {
    this.#options.logger.warn(escaped(count === 1 ? sentence : `${sentence} (${count} times)`));
    this.#write({ ...event, count });
  }

  #write(event: AuditEvent): void {
    const { clock, append } = this.#options;
    if (append === undefined) return;
    if (this.#unwritten === "") clock.atEndOfTurn(() => this.#flush());
    const time = dateAt(clock.nowMs()).toISOString();
    this.#unwritten += `${escaped(JSON.stringify({ time, ...event }))}\n`;
  }

  #flush(): void {
    const text = this.#unwritten;
    if (text === "") return;
    this.#unwritten = "";
    try {
      this.#options.append?.(text);
      this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing)
        this.#options.logger.error(
          `naru.audit.file cannot be written, and lines are lost: ${messageOf(error)}`,
        );
      this.#isFailing = true;
    }
  }
}

function shortened(name: string): string {
  return name.length > NAME_LENGTH_MAX ? `${name.slice(0, NAME_LENGTH_MAX)}...` : name;
}

/** A name that a client has chosen must not begin a line, move a cursor or turn the text round. */
function escaped(text: string): string {
  return text.replaceAll(
    /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
