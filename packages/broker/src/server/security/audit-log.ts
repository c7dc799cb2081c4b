import { escapeControls, messageOf, type Clock, type Logger, type Timer } from "@naru/runtime";
import { dateAt } from "@naru/runtime/node";
import type { AuthenticationReport } from "../../network/listener-security.ts";
import { namedAcl } from "../../security/acl-codes.ts";
import type { Denial } from "../../security/authorizer.ts";
import type { AuditedChange, ChangeAuthor } from "../../security/guard.ts";

export interface AuditLogOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Appends to `naru.audit.file`. Undefined if that key is not set. */
  readonly append: ((text: string) => void) | undefined;
}

type AuditEvent = { readonly event: string } & Readonly<Record<string, unknown>>;

const WINDOW_MS = 1_000;
/**
 * Maximum distinct messages per window, for one source and in total. A client can generate any
 * number of them, and must not crowd out the messages about other clients.
 */
const SOURCE_MESSAGES_MAX = 100;
const MESSAGES_MAX = 1_000;
/** Maximum number of items written from each list in a forwarded request's response. */
const ITEMS_MAX = 100;
const NAME_LENGTH_MAX = 256;
const SUPPRESSED_MESSAGE =
  "Too many denied requests and failed authentications to log individually";

/**
 * Logs denied requests and failed authentications. The audit file also receives successful
 * authentications and changes. A repeated message is logged immediately the first time, and then at
 * most once per second with a count.
 */
export class AuditLog {
  readonly #options: AuditLogOptions;
  /** The messages of the last second, with their repeat counts. */
  readonly #recent = new Map<
    string,
    { readonly event: AuditEvent; readonly timer: Timer; count: number }
  >();
  /** Number of recent messages per source. */
  readonly #bySource = new Map<string, number>();
  #unwritten = "";
  #isFailing = false;

  constructor(options: AuditLogOptions) {
    this.#options = options;
  }

  recordDenial({
    deniedBy,
    principal,
    host,
    operation,
    resourceType,
    resourceName,
    apiName,
  }: Denial): void {
    const acl =
      deniedBy &&
      Object.entries(namedAcl(deniedBy))
        .map((field) => field.join("="))
        .join(", ");
    const rule = acl === undefined ? "DefaultDeny" : `MatchingAcl(acl=StandardAcl[${acl}])`;
    const type = resourceType
      .toLowerCase()
      .replaceAll(/(?:^|_)(.)/g, (_, first: string) => first.toUpperCase());
    const name = truncateName(resourceName);

    this.#warn(
      `${principal} at ${host}`,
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

  recordAuthentication({
    clientHost: host,
    listenerName: listener,
    mechanism,
    user,
    failure,
  }: AuthenticationReport): void {
    const principal = user === undefined ? undefined : `User:${truncateName(user)}`;
    const client = { principal, host, listener, mechanism };
    if (failure === undefined) return this.#write({ event: "login", ...client });
    const [message, reason] = [failure.message, failure.reason].map(truncateName);
    const principalSuffix = principal === undefined ? "" : ` as ${principal}`;
    this.#warn(
      host,
      `Failed authentication with /${host} (${message}) on ${listener}${principalSuffix}: ${reason}`,
      {
        event: "failed-login",
        ...client,
        reason,
      },
    );
  }

  recordChanges(
    { principal, clientHost: host, apiName: request }: ChangeAuthor,
    changes: Iterable<AuditedChange>,
  ): void {
    if (this.#options.append === undefined) return;
    for (const change of changes)
      this.#write({ event: "change", principal, host, request, ...change });
  }

  /** Records a request handled by a remote controller, with the changes committed meanwhile. */
  recordForwarded(
    { principal, clientHost: host, apiName: request }: ChangeAuthor,
    { response, changes }: { response: unknown; changes: readonly AuditedChange[] },
  ): void {
    const results: unknown = JSON.parse(JSON.stringify(response ?? null, redactResultField));
    this.#write({ event: "forwarded", principal, host, request, results, changes });
  }

  /** Logs the pending repeat counts, and flushes the audit file. */
  close(): void {
    for (const [message, { event, timer, count }] of this.#recent) {
      timer.cancel();
      if (count > 0) this.#log(message, event, count);
    }
    this.#recent.clear();
    this.#flush();
  }

  /** Logs a rate-limited warning. `source` is the address, plus the principal if authenticated. */
  #warn(source: string, message: string, event: AuditEvent): void {
    const isRecent = this.#recent.has(message);
    if (!isRecent && this.#recent.size >= MESSAGES_MAX)
      this.#logOrCount("", SUPPRESSED_MESSAGE, { event: "left-out" });
    else if (!isRecent && (this.#bySource.get(source) ?? 0) >= SOURCE_MESSAGES_MAX)
      this.#logOrCount(source, `${SUPPRESSED_MESSAGE}, from ${source}`, {
        event: "left-out",
        source,
      });
    else this.#logOrCount(source, message, event);
  }

  #logOrCount(source: string, message: string, event: AuditEvent): void {
    const recent = this.#recent.get(message);
    if (recent !== undefined) {
      recent.count += 1;
      return;
    }
    this.#bySource.set(source, (this.#bySource.get(source) ?? 0) + 1);
    this.#openWindow(source, message, event, 1);
  }

  #openWindow(source: string, message: string, event: AuditEvent, count: number): void {
    this.#log(message, event, count);
    const timer = this.#options.clock.schedule(WINDOW_MS, () => {
      if (recent.count > 0) return this.#openWindow(source, message, event, recent.count);
      this.#recent.delete(message);
      const remainingCount = this.#bySource.get(source)! - 1;
      if (remainingCount === 0) this.#bySource.delete(source);
      else this.#bySource.set(source, remainingCount);
    });
    const recent = { event, timer, count: 0 };
    this.#recent.set(message, recent);
  }

  #log(message: string, event: AuditEvent, count: number): void {
    this.#options.logger.warn(
      escapeControls(count === 1 ? message : `${message} (${count} times)`),
    );
    this.#write({ ...event, count });
  }

  #write(event: AuditEvent): void {
    const { clock, append } = this.#options;
    if (append === undefined) return;
    if (this.#unwritten === "") clock.atEndOfTurn(() => this.#flush());
    const time = dateAt(clock.nowMs()).toISOString();
    this.#unwritten += `${escapeControls(JSON.stringify({ time, ...event }))}\n`;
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
          `naru.audit.file cannot be written, so audit events are being lost: ${messageOf(error)}`,
        );
      this.#isFailing = true;
    }
  }
}

function truncateName(name: string): string {
  return name.length > NAME_LENGTH_MAX ? `${name.slice(0, NAME_LENGTH_MAX)}...` : name;
}

/** JSON replacer that keeps names and error codes. Error messages may contain secrets. */
function redactResultField(key: string, value: unknown): unknown {
  if (["errorMessage", "configs", "throttleTimeMs"].includes(key)) return undefined;
  if (typeof value === "string") return truncateName(value);
  return Array.isArray(value) ? value.slice(0, ITEMS_MAX) : value;
}
