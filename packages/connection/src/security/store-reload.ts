import type { ConfigProblem } from "@naru/config";
import { advise, messageOf, silentLogger, type Logger, type TlsOptions } from "@naru/runtime";
import { keyStoreSubject, verifyStores } from "@naru/runtime/node";
import { StoreReader, type ReadFile } from "./stores.ts";

/** A key store or a trust store. `parse` returns the TLS options that the store determines. */
interface StoreSource {
  readonly readFile: ReadFile;
  readonly parse: (reader: StoreReader) => TlsOptions;
}

/**
 * The file from which each `ca`, `key` or `pfx` was read. TLS options thus remain plain data: a
 * spread copy still reloads its stores, except for a store that the caller overrides.
 */
const files = new WeakMap<object, StoreFile>();

/** Reads a store. If the store is a file, `withCurrentStores` reads it again. */
export function loadStore(source: StoreSource, problems: ConfigProblem[]): TlsOptions {
  let file: { path: string; bytes: Uint8Array } | undefined;
  const reader = new StoreReader((path) => {
    file = { path, bytes: source.readFile(path) };
    return file.bytes;
  }, problems);
  const store = source.parse(reader);

  const content = store.ca ?? store.pfx ?? store.key;
  if (file !== undefined && typeof content === "object")
    files.set(content, new StoreFile(source, file, store));
  return store;
}

/** Returns the options for a new connection, with the last valid content of each store file. */
export function withCurrentStores(tls: TlsOptions, logger?: Logger): TlsOptions {
  let current = tls;
  for (const content of [tls.ca, tls.pfx ?? tls.key]) {
    const replacement = typeof content === "object" && files.get(content)?.replacement(logger);
    if (replacement) current = { ...current, ...replacement };
  }
  return current;
}

/** Detects a change by content, because a swapped symbolic link may keep the size and the time. */
class StoreFile {
  readonly #source: StoreSource;
  readonly #path: string;
  readonly #initialStore: TlsOptions;
  #lastBytes: Uint8Array;
  #lastError: string | undefined;
  #replacement: TlsOptions | undefined;

  constructor(
    source: StoreSource,
    file: { path: string; bytes: Uint8Array },
    initialStore: TlsOptions,
  ) {
    this.#initialStore = initialStore;
    this.#source = source;
    this.#path = file.path;
    this.#lastBytes = file.bytes;
  }

  /** Reads the file. Returns undefined until a valid store has replaced the first one. */
  replacement(logger: Logger | undefined): TlsOptions | undefined {
    try {
      this.#reload(logger ?? silentLogger);
      this.#lastError = undefined;
    } catch (error) {
      const message = messageOf(error);
      // Programs delete a temporary file with secrets once it is loaded.
      const level = (error as NodeJS.ErrnoException | null)?.code === "ENOENT" ? "info" : "warn";
      if (message !== this.#lastError)
        logger?.[level](
          `Could not reload ${this.#path}, so its previous content is used: ${message}`,
        );
      this.#lastError = message;
    }
    return this.#replacement;
  }

  #reload(logger: Logger): void {
    const bytes = this.#source.readFile(this.#path);
    if (Buffer.compare(bytes, this.#lastBytes) === 0) return;
    this.#lastBytes = bytes;

    const problems: ConfigProblem[] = [];
    const store = this.#source.parse(new StoreReader(() => bytes, problems));
    if (problems.length > 0) throw new Error(problems[0]!.problem);
    verifyStores(store);

    const [oldSubject, subject] = [this.#replacement ?? this.#initialStore, store].map(
      keyStoreSubject,
    );
    if (oldSubject !== undefined && oldSubject !== subject) {
      const message = `Reloaded ${this.#path}. New connections authenticate as ${subject ?? "an empty subject"} instead of ${oldSubject}.`;
      advise({ logger }, "NARU_KEY_STORE_SUBJECT_CHANGED", message);
    }

    // A new key store may have another format, so it replaces all options of the old one.
    this.#replacement =
      store.ca === undefined
        ? { key: undefined, cert: undefined, pfx: undefined, ...store }
        : store;
  }
}
