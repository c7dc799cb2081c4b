import { createReadStream } from "node:fs";
import { messageOf, toError } from "../is-error.ts";
import { clearTimeout, setTimeout } from "./real-time.ts";

export interface DownloadOptions {
  readonly maxBytes: number;
  /** The timeout of the whole download, including the body. */
  readonly timeoutMs: number;
  /** Sends this form in a POST request instead of a GET. */
  readonly form?: { readonly fields: Record<string, string>; readonly authorization: string };
  /** Lets the process exit while an HTTP response is pending. */
  readonly isBackground?: boolean;
}

/** Reads a small text from a `file:`, `http:` or `https:` URL. Does not follow redirects. */
export async function download(url: string, options: DownloadOptions): Promise<string> {
  const late = new AbortController();
  const reason = new Error(`not read within the timeout of ${options.timeoutMs} ms`);
  const timer = setTimeout(() => late.abort(reason), options.timeoutMs);
  timer.unref();
  try {
    return await read(url, options, late.signal);
  } catch (error) {
    throw late.signal.aborted ? reason : error;
  } finally {
    clearTimeout(timer);
  }
}

async function read(url: string, options: DownloadOptions, signal: AbortSignal): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of await open(new URL(url), options, signal)) {
    bytes += chunk.length;
    if (bytes > options.maxBytes) throw new Error(`found more than ${options.maxBytes} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

async function open(
  url: URL,
  { form, isBackground = false }: DownloadOptions,
  signal: AbortSignal,
): Promise<AsyncIterable<Uint8Array>> {
  if (url.protocol === "file:") return createReadStream(url, { signal });
  if (isBackground) return openInBackground(url, form, signal);

  const post = form && {
    method: "POST",
    headers: { authorization: form.authorization },
    body: new URLSearchParams(form.fields),
  };
  const { status, body } = await fetch(url, { signal, redirect: "manual", ...post }).catch(
    (cause: unknown) => {
      // The error's own message is only "fetch failed". The reason is in its cause.
      throw new Error(messageOf(toError(cause).cause ?? cause), { cause });
    },
  );
  if (status === 200 && body !== null) return body;
  await body?.cancel();
  throw statusError(status);
}

/** Uses `node:http`, because `fetch` has no way to unreference its socket. */
function openInBackground(
  url: URL,
  form: DownloadOptions["form"],
  signal: AbortSignal,
): Promise<AsyncIterable<Uint8Array>> {
  const http = process.getBuiltinModule(url.protocol === "https:" ? "node:https" : "node:http");
  const headers = {
    // `fetch` sends these two headers, and some firewalls require them.
    accept: "*/*",
    "user-agent": "node",
    ...(form && {
      authorization: form.authorization,
      "content-type": "application/x-www-form-urlencoded",
    }),
  };

  return new Promise((resolve, reject) => {
    const request = http.request(url, { method: form ? "POST" : "GET", headers, signal });
    request.on("error", reject).on("socket", (socket) => socket.unref());
    request.on("response", (response) => {
      if (response.statusCode === 200) return resolve(response);

      response.destroy();
      reject(statusError(response.statusCode!));
    });
    request.end(form && new URLSearchParams(form.fields).toString());
  });
}

function statusError(status: number): Error {
  return new Error(`found HTTP status ${status}, expected 200`);
}
