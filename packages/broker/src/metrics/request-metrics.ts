import { apis, errorByCode } from "@naru/protocol";
import type { Clock } from "@naru/runtime";
import type { ObservedCall, RequestObserver } from "../network/request-dispatch.ts";
import { forEachErrorCode } from "../network/response-errors.ts";
import { LatencyHistogram, latencyFamilies } from "./latency.ts";
import { families, labels, type Family, type Sample } from "./prometheus-text.ts";

const PREFIX = "kafka_network_requestmetrics_";
const FETCH_KEY = apis.Fetch.key;
const helpByPhase = {
  total: "Milliseconds from the start of decoding until the response is ready.",
  local: "Milliseconds spent decoding and handling a request.",
  remote: "Milliseconds that a handled request waited for the disk, replicas or new records.",
} as const;

/**
 * Separating local from remote time costs an extra clock read, so busy APIs are sampled. The
 * interval is prime so that it does not align with a client's number of in-flight requests.
 */
const SAMPLE_AFTER_COUNT = 1_000;
const SAMPLE_INTERVAL = 17;
const NOT_SAMPLED = -1;

/** The measurements of one value of the `request` label. */
class RequestSeries {
  readonly request: string;
  readonly countByVersion: number[] = [];
  readonly countByErrorCode = new Map<number, number>();
  readonly total = new LatencyHistogram();
  readonly local = new LatencyHistogram();
  readonly remote = new LatencyHistogram();
  #windowCount = 0;

  constructor(request: string) {
    this.request = request;
  }

  /** Returns whether to measure the local and remote time of the next request. */
  shouldSample(): boolean {
    const count = (this.#windowCount += 1);
    return count <= SAMPLE_AFTER_COUNT || count % SAMPLE_INTERVAL === 0;
  }

  rotate(): void {
    for (const latency of [this.total, this.local, this.remote]) latency.rotate();
    this.#windowCount = 0;
  }

  record({ request, deferredMs }: ObservedCall, nowMs: number): void {
    const { apiVersion, receivedMs } = request;
    this.countByVersion[apiVersion] = (this.countByVersion[apiVersion] ?? 0) + 1;
    this.total.record(nowMs - receivedMs);
    if (deferredMs === undefined ? !this.shouldSample() : deferredMs === NOT_SAMPLED) return;
    this.local.record((deferredMs ?? nowMs) - receivedMs);
    this.remote.record(nowMs - (deferredMs ?? nowMs));
  }

  readonly countError = (code: number): void => {
    this.countByErrorCode.set(code, (this.countByErrorCode.get(code) ?? 0) + 1);
  };
}

/** Counts and times the requests on all listeners of a node. */
export class RequestMetrics implements RequestObserver {
  readonly #clock: Clock;
  readonly #byApiKey: RequestSeries[] = [];
  readonly #consumerFetches = new RequestSeries("FetchConsumer");
  readonly #followerFetches = new RequestSeries("FetchFollower");

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  onDeferred(call: ObservedCall): void {
    call.deferredMs = this.#seriesOf(call).shouldSample() ? this.#clock.monotonicMs() : NOT_SAMPLED;
  }

  onCompleted(call: ObservedCall, response: unknown): void {
    const { api } = call;
    const nowMs = this.#clock.monotonicMs();
    const series = this.#seriesOf(call);
    series.record(call, nowMs);
    forEachErrorCode(api, response, series.countError);
    if (api.key !== FETCH_KEY) return;
    // As in Kafka, a Fetch is also counted as FetchConsumer or FetchFollower.
    const isConsumer = api.isFromBroker?.(call.body) === false;
    (isConsumer ? this.#consumerFetches : this.#followerFetches).record(call, nowMs);
  }

  /** Starts a new window of all histograms. */
  rotate(): void {
    for (const series of this.#all) series.rotate();
  }

  *families(): Iterable<Family> {
    const all = this.#all;
    yield* families(PREFIX, {
      requests_total: ["Completed requests.", () => all.flatMap(requestSamples)],
      errors_total: ["Error codes in responses, except NONE.", () => all.flatMap(errorSamples)],
    });
    for (const phase of ["total", "local", "remote"] as const) {
      const series = all.map((each) => [labels({ request: each.request }), each[phase]] as const);
      yield* latencyFamilies(`${PREFIX}${phase}timems`, helpByPhase[phase], series);
    }
  }

  #seriesOf({ api }: ObservedCall): RequestSeries {
    return (this.#byApiKey[api.key] ??= new RequestSeries(api.name));
  }

  get #all(): RequestSeries[] {
    return [...Object.values(this.#byApiKey), this.#consumerFetches, this.#followerFetches];
  }
}

function requestSamples({ request, countByVersion }: RequestSeries): Sample[] {
  return Object.entries(countByVersion).map(([version, count]) => [
    labels({ request, version }),
    count,
  ]);
}

function errorSamples({ request, countByErrorCode }: RequestSeries): Sample[] {
  return Array.from(countByErrorCode, ([code, count]) => [
    labels({ request, error: errorByCode(code) }),
    count,
  ]);
}
