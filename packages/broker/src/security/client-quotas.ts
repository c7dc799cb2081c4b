import { ClientQuotasImage, type QuotaEntity } from "../metadata/client-quotas-image.ts";
import { SampledRate, TokenBucket, type QuotaWindow } from "./rates.ts";

/** A client, as quotas tell it from others. */
export interface QuotaClient {
  readonly principal: string;
  readonly clientId: string | null;
}

/** The quota that holds for a client, with the meter that it shares with others under it. */
interface Metered<Meter> {
  readonly perSecond: number;
  readonly meter: Meter;
}

/** The bound on clients whose quota is remembered, and on meters, for each kind of quota. */
const CLIENTS_MAX = 10_000;
/** Client ids count by their beginning, so that huge ones cannot fill the memory. */
const CLIENT_ID_LENGTH_MAX = 512;

/** The client quotas of one node (KIP-13, KIP-55, KIP-124, KIP-599). Times are monotonic. */
export class ClientQuotas {
  /** False while no user and no client id has a quota: requests then need no measuring. */
  isActive = false;
  /** `connection_creation_rate` (KIP-612) by address or host name, and of all other addresses. */
  readonly connectionRates = new Map<string, number>();
  defaultConnectionRate: number | undefined;
  readonly window: QuotaWindow;
  readonly #produced: QuotaKind<SampledRate>;
  readonly #fetched: QuotaKind<SampledRate>;
  readonly #time: QuotaKind<SampledRate>;
  readonly #mutations: QuotaKind<TokenBucket>;
  #image = ClientQuotasImage.none;

  constructor(windows: { readonly clients: QuotaWindow; readonly mutations: QuotaWindow }) {
    const rate = (): SampledRate => new SampledRate(windows.clients);
    this.window = windows.clients;
    this.#produced = new QuotaKind("producer_byte_rate", rate);
    this.#fetched = new QuotaKind("consumer_byte_rate", rate);
    this.#time = new QuotaKind("request_percentage", rate);
    this.#mutations = new QuotaKind(
      "controller_mutation_rate",
      () => new TokenBucket(windows.mutations),
    );
  }

  follow(image: ClientQuotasImage): void {
    if (image === this.#image) return;
    this.#image = image;
    for (const kind of [this.#produced, this.#fetched, this.#time, this.#mutations])
      kind.follow(image);
    this.isActive = false;
    this.connectionRates.clear();
    this.defaultConnectionRate = undefined;
    for (const {
      entity: [part],
      values,
    } of image.entities()) {
      const rate = values.get("connection_creation_rate");
      if (part?.entityType !== "ip") this.isActive = true;
      else if (part.entityName === null) this.defaultConnectionRate = rate;
      else if (rate !== undefined) this.connectionRates.set(part.entityName, rate);
    }
  }

  /** Counts the bytes of a Produce request; returns the throttle time. */
  produced(client: QuotaClient, bytes: number, nowMs: number): number {
    return charge(this.#produced.of(client), bytes, nowMs);
  }

  /** Counts fetched bytes, unless it returns a throttle time: the response is then sent empty. */
  fetched(client: QuotaClient, bytes: number, nowMs: number): number {
    const quota = this.#fetched.of(client);
    const throttleMs = charge(quota, bytes, nowMs);
    if (throttleMs > 0) quota?.meter.record(-bytes, nowMs);
    return throttleMs;
  }

  /** Counts fetched bytes that are sent even if the client is over its quota. */
  delivered(client: QuotaClient, bytes: number, nowMs: number): number {
    return charge(this.#fetched.of(client), bytes, nowMs);
  }

  /** The most bytes that one Fetch can have without being throttled for ever. */
  fetchBytesMax(client: QuotaClient): number {
    const perSecond = this.#fetched.of(client)?.perSecond ?? Number.POSITIVE_INFINITY;
    const { sampleCount, sampleMs } = this.window;
    return Math.floor((perSecond * Math.max(1, sampleCount - 1) * sampleMs) / 1_000);
  }

  /** Counts time of the event loop; returns the throttle time, which is one sample at most. */
  worked(client: QuotaClient, busyMs: number, nowMs: number): number {
    // 10 ms in each second are one percent.
    return Math.min(charge(this.#time.of(client), busyMs / 10, nowMs), this.window.sampleMs);
  }

  /** Counts partitions that are created or deleted; returns how long the quota stays overdrawn. */
  mutated(client: QuotaClient, partitionCount: number, nowMs: number): number {
    const quota = this.#mutations.of(client);
    return quota?.meter.take(partitionCount, { perSecond: quota.perSecond, nowMs }) ?? 0;
  }
}

function charge(quota: Metered<SampledRate> | undefined, amount: number, nowMs: number): number {
  quota?.meter.record(amount, nowMs);
  return quota?.meter.throttleMs(quota.perSecond, nowMs) ?? 0;
}

/** The quotas of one key, and their meters. */
class QuotaKind<Meter> {
  readonly #key: string;
  readonly #newMeter: () => Meter;
  readonly #byClient = new Map<string, Metered<Meter> | null>();
  /** The least recently looked up first. */
  readonly #meters = new Map<string, Meter>();
  /** undefined while no entity has a quota of this key. */
  #image: ClientQuotasImage | undefined;

  constructor(key: string, newMeter: () => Meter) {
    this.#key = key;
    this.#newMeter = newMeter;
  }

  follow(image: ClientQuotasImage): void {
    const isUsed = [...image.records()].some(({ record }) => record.key === this.#key);
    this.#image = isUsed ? image : undefined;
    this.#byClient.clear();
  }

  of({ principal, clientId }: QuotaClient): Metered<Meter> | undefined {
    if (this.#image === undefined) return undefined;
    const user = principal.slice(principal.indexOf(":") + 1);
    const client = (clientId ?? "").slice(0, CLIENT_ID_LENGTH_MAX);
    const id = JSON.stringify([user, client]);
    let found = this.#byClient.get(id);
    if (found === undefined) {
      if (this.#byClient.size >= CLIENTS_MAX) this.#byClient.clear();
      found = this.#lookUp(this.#image, { user, client });
      this.#byClient.set(id, found);
    }
    return found ?? undefined;
  }

  /** Kafka's order: the user by name, by default (null), or not at all; within each the client. */
  #lookUp(image: ClientQuotasImage, who: { user: string; client: string }): Metered<Meter> | null {
    for (const user of [who.user, null, undefined]) {
      for (const client of [who.client, null, undefined]) {
        const entity = [...partOf("user", user), ...partOf("client-id", client)];
        const perSecond = image.get(entity, this.#key);
        if (perSecond === undefined) continue;
        // A default quota holds for each user or client by itself.
        const sharedBy = [user !== undefined && who.user, client !== undefined && who.client];
        return { perSecond, meter: this.#meterOf(JSON.stringify(sharedBy)) };
      }
    }
    return null;
  }

  #meterOf(id: string): Meter {
    const meter = this.#meters.get(id) ?? this.#newMeter();
    this.#meters.delete(id);
    if (this.#meters.size >= CLIENTS_MAX) this.#meters.delete(this.#meters.keys().next().value!);
    this.#meters.set(id, meter);
    return meter;
  }
}

function partOf(entityType: string, entityName: string | null | undefined): QuotaEntity {
  return entityName === undefined ? [] : [{ entityType, entityName }];
}
