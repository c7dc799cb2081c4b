import type { MetadataImage } from "../metadata/metadata-image.ts";

/** The state of a broker that is not in the metadata. It is lost when the controller stops. */
interface BrokerSession {
  /** The process that last registered, also if a full disk has taken its registration back. */
  incarnationId: string | undefined;
  lastContactMs: number;
  /** The metadata offset up to which the broker has replayed. */
  metadataOffset: number;
  /** The offset of its registration in the metadata log. */
  registeredAtOffset: number;
  /**
   * The offset that the other brokers must have replayed before this one may shut down; -1 while it
   * does not want to.
   */
  controlledShutdownOffset: number;
  /** The connection of its heartbeats has ended, and no heartbeat has come since. */
  isLost: boolean;
}

/**
 * The sessions of brokers. An unfenced broker without a heartbeat for the session timeout is
 * fenced.
 */
export class BrokerSessions {
  readonly #timeoutMs: number;
  readonly #sessions = new Map<number, BrokerSession>();

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /**
   * Called when this controller begins to lead. Every unfenced broker has a whole session timeout
   * for its next heartbeat, except the one inside this process. Its earlier incarnation ended with
   * the process that held the folder's lock, so waiting for its session would only delay the start
   * after a kill -9.
   */
  begin(image: MetadataImage, nowMs: number, ownBrokerId: number): void {
    for (const broker of image.brokers.values()) {
      if (broker.id === ownBrokerId) continue;
      this.registered(broker.id, { atOffset: broker.epoch, nowMs });
    }
  }

  registered(
    id: number,
    { atOffset, nowMs, incarnationId }: { atOffset: number; nowMs: number; incarnationId?: string },
  ): void {
    this.#sessions.set(id, {
      incarnationId,
      lastContactMs: nowMs,
      metadataOffset: -1,
      registeredAtOffset: atOffset,
      controlledShutdownOffset: -1,
      isLost: false,
    });
  }

  heardOf(id: number, { metadataOffset, nowMs }: { metadataOffset: number; nowMs: number }): void {
    const session = this.#sessions.get(id);
    if (session === undefined) return;
    session.lastContactMs = nowMs;
    session.isLost = false;
    session.metadataOffset = metadataOffset;
  }

  /** Extends the sessions by a time in which this process could not receive heartbeats. */
  paused({ fromMs, toMs }: { readonly fromMs: number; readonly toMs: number }): void {
    for (const session of this.#sessions.values()) {
      session.lastContactMs = Math.min(toMs, session.lastContactMs + Math.max(0, toMs - fromMs));
    }
  }

  /** The connection of its heartbeats has ended. */
  lost(id: number): void {
    const session = this.#sessions.get(id);
    if (session !== undefined) session.isLost = true;
  }

  incarnationOf(id: number): string | undefined {
    return this.#sessions.get(id)?.incarnationId;
  }

  isLost(id: number): boolean {
    return this.#sessions.get(id)?.isLost === true;
  }

  forget(id: number): void {
    this.#sessions.delete(id);
  }

  /**
   * The offset of the broker's registration; undefined when it registered with an earlier
   * controller.
   */
  registeredAtOffset(id: number): number | undefined {
    return this.#sessions.get(id)?.registeredAtOffset;
  }

  /** Only unfenced brokers have a session that can expire. */
  isAlive(image: MetadataImage, id: number, nowMs: number): boolean {
    const session = this.#sessions.get(id);
    const fenced = image.brokers.get(id)?.fenced ?? true;
    return session !== undefined && !fenced && session.lastContactMs + this.#timeoutMs >= nowMs;
  }

  leaving(id: number, offset: number): void {
    const session = this.#sessions.get(id);
    if (session !== undefined && session.controlledShutdownOffset < 0) {
      session.controlledShutdownOffset = offset;
    }
  }

  /**
   * Whether all other brokers have replayed the records by which this one gave up its leaderships.
   */
  mayLeave(image: MetadataImage, id: number): boolean {
    const from = this.#sessions.get(id)?.controlledShutdownOffset ?? -1;
    for (const [other, session] of this.#sessions) {
      const broker = image.brokers.get(other);
      const stays = broker !== undefined && !broker.fenced && !broker.inControlledShutdown;
      if (other !== id && stays && session.metadataOffset < from) return false;
    }
    return true;
  }

  /** The unfenced broker whose session expired first; undefined when none has expired. */
  expired(image: MetadataImage, nowMs: number): number | undefined {
    const oldest = this.#oldest(image);
    if (oldest === undefined || oldest.expiresAtMs >= nowMs) return undefined;
    return oldest.id;
  }

  /** When the next session may expire; undefined when no broker is unfenced. */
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
