import { ProducerThrottle } from "../load/producer-throttle.ts";
import type { LoadSample } from "../load/load.ts";
import { sum } from "../statistics.ts";
import { GB } from "../units.ts";
import { checkedSample, WARM_UP_SHARE, type Measurement } from "./measurement.ts";

const SAMPLE_MS = 50;
/** A load thread that is idle for less than this share of the time counts as saturated. */
const IDLE_SHARE_MIN = 0.05;
/** Maximum extension of a measurement in which no record has arrived since the warm-up. */
const OVERTIME_MS_MAX = 30_000;

export interface ThroughputResult {
  /** Rate of key and value bytes that consumers received, before compression. */
  readonly bytesPerSecond: number;
  /** Whether a load thread was saturated, so that the cluster's limit may be higher. */
  readonly isLoadBound: boolean;
  /** Whether the measurement ended early to stay within the disk budget. */
  readonly isCutShort: boolean;
  readonly loadCpuSecondsPerGb: number | undefined;
  readonly brokerCpuSecondsPerGb: number | undefined;
}

interface Sample extends LoadSample {
  readonly bytes: number;
  readonly brokerCpuSeconds: number | undefined;
}

/** Measures the maximum throughput at which consumers lag by at most one second. */
export async function measureThroughput(measurement: Measurement): Promise<ThroughputResult> {
  const { load, clock, signal, turnMs, recordCountMax, hasConsumers } = measurement;
  const throttle = new ProducerThrottle(load, hasConsumers ? 1 : 0);
  const start = await sampleOf(measurement);
  const samples = [start];
  await load.begin({ recordsPerSecond: Infinity, recordCountMax });

  for (;;) {
    await clock.after(SAMPLE_MS, signal);
    const last = await sampleOf(measurement);
    const elapsedMs = last.atMs - start.atMs;
    const first = samples.findLast(({ atMs }) => atMs <= start.atMs + elapsedMs * WARM_UP_SHARE)!;
    const isCutShort = last.acknowledged >= recordCountMax;

    if ((isCutShort || elapsedMs >= turnMs) && last.bytes > first.bytes) {
      return { ...throughputBetween(first, last), isCutShort };
    }
    if (elapsedMs > turnMs + OVERTIME_MS_MAX) {
      throw new Error(`no test record arrived for ${OVERTIME_MS_MAX} ms. Is the cluster down?`);
    }

    samples.push(last);
    await throttle.apply(last);
  }
}

async function sampleOf(measurement: Measurement): Promise<Sample> {
  const sample = await checkedSample(measurement);
  const bytes = measurement.hasConsumers
    ? sample.receivedBytes
    : sample.acknowledged * measurement.recordBytes;
  return { ...sample, bytes, brokerCpuSeconds: measurement.brokerCpuSeconds() };
}

function throughputBetween(first: Sample, last: Sample): Omit<ThroughputResult, "isCutShort"> {
  const elapsedMs = last.atMs - first.atMs;
  const bytes = last.bytes - first.bytes;
  const perGb = (secondsOf: (sample: Sample) => number | undefined): number | undefined => {
    const [from, to] = [secondsOf(first), secondsOf(last)];
    return from === undefined || to === undefined ? undefined : ((to - from) * GB) / bytes;
  };
  return {
    bytesPerSecond: (bytes * 1_000) / elapsedMs,
    isLoadBound: last.usages.some(
      ({ idleMs }, index) => idleMs - first.usages[index]!.idleMs < elapsedMs * IDLE_SHARE_MIN,
    ),
    loadCpuSecondsPerGb: perGb(({ usages }) =>
      usages.length === 0 ? undefined : sum(usages.map(({ cpuSeconds }) => cpuSeconds)),
    ),
    brokerCpuSecondsPerGb: perGb(({ brokerCpuSeconds }) => brokerCpuSeconds),
  };
}
