import type { TlsServer } from "@naru/runtime";
import type { ListenerCertificates } from "../security/listener-certificates.ts";
import type { NodeContext } from "./node-context.ts";

/** Reading a PKCS#12 store blocks the event loop, so unchanged stores are read rarely. */
const READ_INTERVAL_MS = 10_000;

type Context = Pick<NodeContext, "runtime" | "settings" | "security" | "metrics">;

/** Tracks the key and trust stores of a controller. Kafka reads them only when it starts. */
export class ControllerStores {
  readonly #context: Context;
  readonly #loaded = new Map<string, ListenerCertificates>();
  #replacements: readonly TlsServer[] = [];
  #lastReadMs = -Infinity;

  constructor(context: Context) {
    this.#context = context;
    context.metrics?.certificates.processes.set("kafka", this.#loaded);
  }

  /** Records the stores of a controller that has just been launched. */
  recordLaunch(): void {
    const { settings, security } = this.#context;
    this.#replacements = [];

    for (const { listenerName } of settings.listeners.controllerListeners) {
      const listenerCertificates = security.listeners.certificates.get(listenerName);
      if (listenerCertificates === undefined) continue;

      try {
        this.#loaded.set(
          listenerName,
          listenerCertificates.fork(security.listeners.staticConfigOf(listenerName)),
        );
      } catch {
        // Kafka will exit, unless the file is complete by the time it is read.
        if (!this.#loaded.has(listenerName)) this.#loaded.set(listenerName, listenerCertificates);
      }
    }
  }

  /**
   * Returns whether valid stores have replaced the loaded ones. Two consecutive calls must find the
   * same contents, because the beginning of a PEM file can be valid by itself.
   */
  areReplaced(): boolean {
    const previous = this.#replacements;
    const nowMs = this.#context.runtime.clock.monotonicMs();
    if (previous.length === 0 && nowMs - this.#lastReadMs < READ_INTERVAL_MS) return false;

    this.#lastReadMs = nowMs;
    this.#replacements = this.#readReplacements();
    return (
      this.#replacements.length > 0 && this.#replacements.every((each) => previous.includes(each))
    );
  }

  #readReplacements(): TlsServer[] {
    const { listeners } = this.#context.security;

    try {
      return [...this.#loaded].flatMap(([name, loaded]) => {
        const { server } = loaded.loadReplacement(listeners.staticConfigOf(name));
        return server === loaded.server ? [] : [server];
      });
    } catch {
      // The broker reloads the same files, and logs the error.
      return [];
    }
  }
}
