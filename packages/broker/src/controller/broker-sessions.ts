import type { MetadataImage } from "../metadata/metadata-image.ts";

/** The controller's in-memory state for a broker. It is not persisted in the metadata log. */
interface BrokerSession {
  /** The last incarnation to register, even if a full disk rolled back its registration. */
  incarnationId: string | undefined;
  lastContactMs: number;
  /** The metadata offset up to which the broker has replayed. */
  metadataOffset: number;
  /** The offset of its registration in the metadata log. */
  registeredAtOffset: number;
  /**
   * The offset that the other brokers must replay before this broker may shut down, or -1 if it is
   * not shutting down.
   */
  controlledShutdownOffset: number;
  /** Whether the heartbeat connection has closed, with no heartbeat since. */
  isDisconnected: boolean;
}

/**
 * Tracks broker sessions. An unfenced broker is fenced if it sends no heartbeat within the session
 * timeout.
 */
export class BrokerSessions {
  readonly #timeoutMs: number;
  readonly #sessions = new Map<number, BrokerSession>();

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /**
   * Called when this controller becomes active. Gives every broker a full session timeout to send
   * its next heartbeat, except the broker in this process. That broker's previous incarnation
   * exited with the process that held the data directory lock, so waiting for its session to expire
   * would only delay startup after a kill -9.
   */
  begin(image: MetadataImage, nowMs: number, ownBrokerId: number): void {
    for (const broker of image.brokers.values()) {
      if (broker.id === ownBrokerId) continue;
      this.register(broker.id, { atOffset: broker.epoch, nowMs });
    }
  }

  register(
    id: number,
    { atOffset, nowMs, incarnationId }: { atOffset: number; nowMs: number; incarnationId?: string },
  ): void {
    this.#sessions.set(id, {
      incarnationId,
      lastContactMs: nowMs,
      metadataOffset: -1,
      registeredAtOffset: atOffset,
      controlledShutdownOffset: -1,
      isDisconnected: false,
    });
  }

  recordHeartbeat(
    id: number,
    { metadataOffset, nowMs }: { metadataOffset: number; nowMs: number },
  ): void {
    const session = this.#sessions.get(id);
    if (session === undefined) return;
    session.lastContactMs = nowMs;
    session.isDisconnected = false;
    session.metadataOffset = metadataOffset;
  }

  /** Extends all sessions by a period in which this process could not receive heartbeats. */
  extendForPause({ fromMs, toMs }: { readonly fromMs: number; readonly toMs: number }): void {
    for (const session of this.#sessions.values()) {
      session.lastContactMs = Math.min(toMs, session.lastContactMs + Math.max(0, toMs - fromMs));
    }
  }

  /** Records that the broker's heartbeat connection has closed. */
  markDisconnected(id: number): void {
    const session = this.#sessions.get(id);
    if (session !== undefined) session.isDisconnected = true;
  }

  incarnationOf(id: number): string | undefined {
    return this.#sessions.get(id)?.incarnationId;
  }

  isDisconnected(id: number): boolean {
    return this.#sessions.get(id)?.isDisconnected === true;
  }

  remove(id: number): void {
    this.#sessions.delete(id);
  }

  /** Returns the offset of the broker's registration, or undefined if it has no session. */
  registeredAtOffset(id: number): number | undefined {
    return this.#sessions.get(id)?.registeredAtOffset;
  }

  /** Returns whether the broker is unfenced and its session has not expired. */
  isAlive(image: MetadataImage, id: number, nowMs: number): boolean {
    const session = this.#sessions.get(id);
    const fenced = image.brokers.get(id)?.fenced ?? true;
    return session !== undefined && !fenced && session.lastContactMs + this.#timeoutMs >= nowMs;
  }

  beginControlledShutdown(id: number, offset: number): void {
    const session = this.#sessions.get(id);
    if (session !== undefined && session.controlledShutdownOffset < 0) {
      session.controlledShutdownOffset = offset;
    }
  }

  /**
   * Returns whether all other active brokers have replayed the records that moved this broker's
   * leaderships.
   */
  canShutDown(image: MetadataImage, id: number): boolean {
    const shutdownOffset = this.#sessions.get(id)?.controlledShutdownOffset ?? -1;
    for (const [other, session] of this.#sessions) {
      const broker = image.brokers.get(other);
      const remainsActive = broker !== undefined && !broker.fenced && !broker.inControlledShutdown;
      if (other !== id && remainsActive && session.metadataOffset < shutdownOffset) return false;
    }
    return true;
  }

  /** Returns the unfenced broker whose session expired first, or undefined if there is none. */
  firstExpiredBroker(image: MetadataImage, nowMs: number): number | undefined {
    const oldest = this.#oldest(image);
    if (oldest === undefined || oldest.expiresAtMs >= nowMs) return undefined;
    return oldest.id;
  }

  /** Returns the earliest session expiry time, or undefined if no broker is unfenced. */
  nextExpiryMs(image: MetadataImage): number | undefined {
    return this.#oldest(image)?.expiresAtMs;
  }

  #oldest(image: MetadataImage): { id: number; expiresAtMs: number } | undefined {
    let oldest: { id: number; expiresAtMs: number } | undefined;
    for (const [id, session] of this.#sessions) {
      if (image.brokers.get(id)?.fenced !== false) continue;
      const expiresAtMs = session.lastContactMs + this.#timeoutMs;
      if (oldest === undefined || expiresAtMs < oldest.expiresAtMs) oldest = { id, expiresAtMs };
    }
    return oldest;
  }
}
