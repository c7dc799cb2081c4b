import { unescape } from "node:querystring";
import { isError, LinkedAbortController, messageOf, type Clock } from "@naru/runtime";

const RESPONSE_MS_MAX = 10_000;
const RESPONSE_BYTES_MAX = 4 * 1_048_576;

export interface HttpRequest {
  /** Any `user:password@` in the URL is sent with Basic authentication. */
  readonly url: string;
  /** Sent as JSON in a POST request. Without a body, the request is a GET. */
  readonly body?: object;
  readonly clock: Clock;
  readonly signal?: AbortSignal;
}

/** Returns the body of a successful response. Errors omit the URL, which can contain secrets. */
export async function httpRequest({ url, body, clock, signal }: HttpRequest): Promise<string> {
  const timeoutAbort = new LinkedAbortController(signal);
  const timer = clock.schedule(RESPONSE_MS_MAX, () =>
    timeoutAbort.abort(new Error(`no response within ${RESPONSE_MS_MAX / 1_000} s`)),
  );

  try {
    const { address, headers } = extractBasicAuth(url);
    const response = await fetch(address, {
      ...(body === undefined
        ? { headers }
        : {
            method: "POST",
            body: JSON.stringify(body),
            headers: { ...headers, "content-type": "application/json" },
          }),
      redirect: "manual",
      signal: timeoutAbort.signal,
    });

    const text = await readBody(response);
    if (!response.ok)
      throw new Error(`the server returned status ${response.status}, expected 200`);
    return text;
  } catch (error) {
    throw new Error(`${reasonOf(error)}.`, { cause: error });
  } finally {
    timer.cancel();
    timeoutAbort.unlink();
  }
}

function extractBasicAuth(url: string): { address: URL; headers: Record<string, string> } {
  const address = new URL(url);
  // Unlike `decodeURIComponent`, this keeps a `%` that is not followed by two hex digits.
  const credentials = unescape(`${address.username}:${address.password}`);
  address.username = "";
  address.password = "";
  return {
    address,
    headers:
      credentials === ":"
        ? {}
        : { authorization: `Basic ${Buffer.from(credentials).toString("base64")}` },
  };
}

async function readBody({ body }: Response): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) {
    bytes += chunk.length;
    if (bytes > RESPONSE_BYTES_MAX)
      throw new Error(`the response is larger than ${RESPONSE_BYTES_MAX} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

/** Returns the underlying reason, because the message of a `fetch` error is only "fetch failed". */
function reasonOf(error: unknown): string {
  const cause = isError(error) && isError(error.cause) ? error.cause : error;
  return messageOf(cause) || String((cause as { code?: string }).code);
}
