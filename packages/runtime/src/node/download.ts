import { createReadStream } from "node:fs";
import { messageOf, toError } from "../is-error.ts";
import { clearTimeout, setTimeout } from "./real-time.ts";

export interface DownloadOptions {
  readonly maxBytes: number;
  /** The timeout of the whole download, including the body. */
  readonly timeoutMs: number;
  /** Sends this form in a POST request instead of a GET. */
  readonly form?: { readonly fields: Record<string, string>; readonly authorization: string };
}

/** Reads a small text from a `file:`, `http:` or `https:` URL. Does not follow redirects. */
export async function download(url: string, options: DownloadOptions): Promise<string> {
  const timeoutAbort = new AbortController();
  const reason = new Error(`not read within the timeout of ${options.timeoutMs} ms`);
  const timer = setTimeout(() => timeoutAbort.abort(reason), options.timeoutMs);
  timer.unref();
  try {
    return await read(url, options, timeoutAbort.signal);
  } finally {
    clearTimeout(timer);
  }
}

async function read(url: string, options: DownloadOptions, signal: AbortSignal): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of await open(new URL(url), options.form, signal)) {
    bytes += chunk.length;
    if (bytes > options.maxBytes) throw new Error(`found more than ${options.maxBytes} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

async function open(
  url: URL,
  form: DownloadOptions["form"],
  signal: AbortSignal,
): Promise<AsyncIterable<Uint8Array>> {
  if (url.protocol === "file:") return createReadStream(url, { signal });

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
  throw new Error(`found HTTP status ${status}, expected 200`);
}
