import { ClientQuotasImage, type QuotaEntity } from "../metadata/client-quotas-image.ts";
import { SampledRate, TokenBucket, type QuotaWindow } from "./rates.ts";

/** The identity of a client for quota purposes. */
export interface QuotaClient {
  readonly principal: string;
  readonly clientId: string | null;
}

/** The quota that applies to a client, and the meter shared by all clients under that quota. */
interface MeteredQuota<Meter> {
  readonly perSecond: number;
  readonly meter: Meter;
}

/** Maximum number of cached quota lookups, and of meters, for each kind of quota. */
const CLIENTS_MAX = 10_000;
/** Client ids are truncated to this length, so that huge ids cannot exhaust memory. */
const CLIENT_ID_LENGTH_MAX = 512;

/** The client quotas of one node (KIP-13, KIP-55, KIP-124, KIP-599). Times are monotonic. */
export class ClientQuotas {
  /** False if no user or client id has a quota, in which case requests need not be measured. */
  isActive = false;
  /** `connection_creation_rate` (KIP-612) by address or host name. The default rate follows. */
  readonly connectionRates = new Map<string, number>();
  defaultConnectionRate: number | undefined;
  readonly window: QuotaWindow;
  readonly #produceQuotas: QuotaKind<SampledRate>;
  readonly #fetchQuotas: QuotaKind<SampledRate>;
  readonly #requestQuotas: QuotaKind<SampledRate>;
  readonly #mutations: QuotaKind<TokenBucket>;
  #image = ClientQuotasImage.none;

  constructor(windows: { readonly clients: QuotaWindow; readonly mutations: QuotaWindow }) {
    const rate = (): SampledRate => new SampledRate(windows.clients);
    this.window = windows.clients;
    this.#produceQuotas = new QuotaKind("producer_byte_rate", rate);
    this.#fetchQuotas = new QuotaKind("consumer_byte_rate", rate);
    this.#requestQuotas = new QuotaKind("request_percentage", rate);
    this.#mutations = new QuotaKind(
      "controller_mutation_rate",
      () => new TokenBucket(windows.mutations),
    );
  }

  updateImage(image: ClientQuotasImage): void {
    if (image === this.#image) return;
    this.#image = image;
    for (const kind of [
      this.#produceQuotas,
      this.#fetchQuotas,
      this.#requestQuotas,
      this.#mutations,
    ])
      kind.updateImage(image);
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

  /** Records the bytes of a Produce request and returns the throttle time. */
  recordProduce(client: QuotaClient, bytes: number, nowMs: number): number {
    return charge(this.#produceQuotas.of(client), bytes, nowMs);
  }

  /**
   * Records fetched bytes and returns the throttle time. A throttled response is sent empty, so its
   * bytes are not counted.
   */
  recordFetch(client: QuotaClient, bytes: number, nowMs: number): number {
    const quota = this.#fetchQuotas.of(client);
    const throttleMs = charge(quota, bytes, nowMs);
    if (throttleMs > 0) quota?.meter.record(-bytes, nowMs);
    return throttleMs;
  }

  /** Records fetched bytes that are sent even if the client is over its quota. */
  recordSentBytes(client: QuotaClient, bytes: number, nowMs: number): number {
    return charge(this.#fetchQuotas.of(client), bytes, nowMs);
  }

  /** Returns the largest Fetch response that would not be throttled indefinitely. */
  fetchBytesMax(client: QuotaClient): number {
    const perSecond = this.#fetchQuotas.of(client)?.perSecond ?? Number.POSITIVE_INFINITY;
    const { sampleCount, sampleMs } = this.window;
    return Math.floor((perSecond * Math.max(1, sampleCount - 1) * sampleMs) / 1_000);
  }

  /** Records event-loop time and returns the throttle time, which is capped at one sample. */
  recordBusyTime(client: QuotaClient, busyMs: number, nowMs: number): number {
    // 10 ms per second is one percent.
    return Math.min(
      charge(this.#requestQuotas.of(client), busyMs / 10, nowMs),
      this.window.sampleMs,
    );
  }

  /** Records created or deleted partitions and returns the throttle time. */
  recordMutations(client: QuotaClient, partitionCount: number, nowMs: number): number {
    const quota = this.#mutations.of(client);
    return quota?.meter.take(partitionCount, { perSecond: quota.perSecond, nowMs }) ?? 0;
  }
}

function charge(
  quota: MeteredQuota<SampledRate> | undefined,
  amount: number,
  nowMs: number,
): number {
  quota?.meter.record(amount, nowMs);
  return quota?.meter.throttleMs(quota.perSecond, nowMs) ?? 0;
}

/** The quotas for one quota key, such as `producer_byte_rate`, and their meters. */
class QuotaKind<Meter> {
  readonly #key: string;
  readonly #newMeter: () => Meter;
  readonly #byClient = new Map<string, MeteredQuota<Meter> | null>();
  /** In least recently used order. */
  readonly #meters = new Map<string, Meter>();
  /** Undefined if no entity has a quota with this key. */
  #image: ClientQuotasImage | undefined;

  constructor(key: string, newMeter: () => Meter) {
    this.#key = key;
    this.#newMeter = newMeter;
  }

  updateImage(image: ClientQuotasImage): void {
    const isUsed = [...image.records()].some(({ record }) => record.key === this.#key);
    this.#image = isUsed ? image : undefined;
    this.#byClient.clear();
  }

  of({ principal, clientId }: QuotaClient): MeteredQuota<Meter> | undefined {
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

  /**
   * Finds a client's quota with Kafka's precedence: the named user, the default user (null), then
   * no user. Within each, the client id is tried in the same order.
   */
  #lookUp(
    image: ClientQuotasImage,
    clientIdentity: { user: string; client: string },
  ): MeteredQuota<Meter> | null {
    for (const user of [clientIdentity.user, null, undefined]) {
      for (const client of [clientIdentity.client, null, undefined]) {
        const entity = [...entityComponent("user", user), ...entityComponent("client-id", client)];
        const perSecond = image.get(entity, this.#key);
        if (perSecond === undefined) continue;
        // A default quota is metered separately for each user or client id.
        const sharedBy = [
          user !== undefined && clientIdentity.user,
          client !== undefined && clientIdentity.client,
        ];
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

function entityComponent(entityType: string, entityName: string | null | undefined): QuotaEntity {
  return entityName === undefined ? [] : [{ entityType, entityName }];
}
