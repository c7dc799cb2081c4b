import { withCurrentStores } from "@naru/connection";
import { escapeControls, exponentialBackoffMs, isMarkedRetriable, messageOf } from "@naru/runtime";
import { sendHttp } from "../node/send-http.ts";
import { createAuthenticator, type Authenticate } from "./authentication.ts";
import {
  registrySettings,
  type RegistrySettings,
  type SchemaRegistryClientOptions,
} from "./registry-options.ts";
import { SchemaRegistryError } from "./schema-registry-error.ts";

const MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";
const MESSAGE_LENGTH_MAX = 4_000;

interface Call {
  readonly method: string;
  readonly path: string;
  readonly body: string | undefined;
}

/** Calls the REST API of a Confluent-compatible registry, with failover and retries. */
export class RestClient {
  readonly settings: RegistrySettings;
  readonly #authenticate: Authenticate;
  readonly #send: typeof sendHttp;
  /** Index of the URL that most recently returned a successful response. */
  #preferredUrlIndex = 0;
  /** When each URL's `Retry-After` ends. It also delays new requests, because callers retry too. */
  readonly #throttledUntilMs = new Map<URL, number>();

  constructor(options: SchemaRegistryClientOptions, send = sendHttp) {
    this.settings = registrySettings(options);
    this.#authenticate = createAuthenticator(this.settings);
    this.#send = send;
  }

  /** Returns the parsed response. `path` starts with a slash and is already percent-encoded. */
  async request<Response>(method: string, path: string, body?: object): Promise<Response> {
    const { urls, maxRetries, retriesWaitMs, retriesMaxWaitMs, runtime } = this.settings;
    const call = { method, path, body: body && JSON.stringify(body) };
    const first = this.#preferredUrlIndex;
    for (let attempt = 1; ; attempt += 1) {
      const index = (first + attempt - 1) % urls.length;
      try {
        const response = await this.#attempt(urls[index]!, call);
        this.#preferredUrlIndex = index;
        return response as Response;
      } catch (error) {
        if (!isMarkedRetriable(error) || attempt === (maxRetries + 1) * urls.length) throw error;
      }
      if (attempt % urls.length !== 0) continue;
      const backoff = { initialMs: retriesWaitMs, maxMs: retriesMaxWaitMs };
      const maxMs = exponentialBackoffMs(attempt / urls.length - 1, backoff);
      await runtime.clock.after(maxMs * runtime.random.next());
    }
  }

  async #attempt(url: URL, call: Call): Promise<unknown> {
    const { status, text } = await this.#throttledExchange(url, call);
    const json = status === 204 ? null : tryParseJson(text);
    if (status < 300 && json !== undefined) return json;

    const { error_code: errorCode, message } = (json ?? {}) as {
      error_code?: number;
      message?: unknown;
    };
    const reason =
      typeof message === "string"
        ? escapeControls(message.slice(0, MESSAGE_LENGTH_MAX))
        : "Check the URL and the credentials.";
    // A 2xx response without JSON is not from the registry. It may be a maintenance page.
    const isTemporary = status < 300 || status >= 500 || [408, 429].includes(status);

    throw new SchemaRegistryError(
      isTemporary ? "REGISTRY_UNAVAILABLE" : "REGISTRY_REJECTED",
      `The schema registry at ${url.origin} returned status ${status}${json === undefined ? " without JSON" : ""} ` +
        `for ${call.method} ${call.path}. ${reason}`,
      { status, errorCode },
    );
  }

  async #throttledExchange(url: URL, call: Call): ReturnType<typeof sendHttp> {
    const { clock } = this.settings.runtime;
    const waitMs = (this.#throttledUntilMs.get(url) ?? 0) - clock.monotonicMs();
    if (waitMs > 0) await clock.after(waitMs);
    const response = await this.#exchange(url, call);
    if (response.status >= 400 && response.retryAfterMs !== undefined) {
      const delayMs = Math.min(response.retryAfterMs, this.settings.retriesMaxWaitMs);
      this.#throttledUntilMs.set(url, clock.monotonicMs() + delayMs);
    }
    return response;
  }

  async #exchange(url: URL, call: Call): ReturnType<typeof sendHttp> {
    const { runtime, ssl, headers, proxyHost: host, proxyPort: port } = this.settings;
    const timeoutMs = this.settings.httpConnectTimeoutMs + this.settings.httpReadTimeoutMs;
    const timeout = new AbortController();
    const timer = runtime.clock.schedule(timeoutMs, () => timeout.abort());

    try {
      return await this.#send({
        ...call,
        url: new URL(url.origin),
        path: url.pathname.replace(/\/$/, "") + call.path,
        headers: {
          accept: MEDIA_TYPE,
          "content-type": MEDIA_TYPE,
          // Without this header, Confluent Cloud omits newer fields such as the GUID.
          "confluent-accept-unknown-properties": "true",
          ...(await this.#authenticate(url)),
          ...headers,
        },
        ssl: withCurrentStores(ssl, this.settings.logger),
        proxy: host === null ? undefined : { host, port },
        signal: timeout.signal,
      });
    } catch (cause) {
      // If both IPv4 and IPv6 fail, the error has a code but no message.
      const reason = timeout.signal.aborted
        ? `no response within ${timeoutMs} ms`
        : messageOf(cause) || (cause as { code?: string }).code;
      const message = `Cannot reach the schema registry at ${url.origin}: ${reason}.`;
      throw new SchemaRegistryError("REGISTRY_UNAVAILABLE", message, { cause });
    } finally {
      timer.cancel();
    }
  }
}

/** Returns the path of a subject in the REST API. */
export function subjectPath(subject: string): string {
  return `/subjects/${encodeURIComponent(subject)}`;
}

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
