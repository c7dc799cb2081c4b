import { createHash } from "node:crypto";

/** More than a batch holds, so that a codec never sees the same event twice. */
const EVENT_COUNT = 5_000;
const PARCEL_COUNT = 4;
const EVENT_TYPE = "ShipmentDispatched";
/** Text outside Latin-1 takes V8's slower paths, and real data has some. */
const CITIES = ["Rotterdam", "Toronto", "大阪"];

export interface ServiceEvent {
  readonly key: string;
  readonly value: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** Creates JSON events of about 700 B. They are the same in every process. */
export function createEvents(): ServiceEvent[] {
  return Array.from({ length: EVENT_COUNT }, (_, index) => ({
    key: `account-${digest(`account ${index}`, 9)}`,
    value: JSON.stringify(shipment(index)),
    headers: {
      "content-type": "application/json",
      "event-type": EVENT_TYPE,
      traceparent: ["00", digest(`trace ${index}`, 32), digest(`span ${index}`, 16), "01"].join(
        "-",
      ),
    },
  }));
}

/** Does the application's work: decodes a value and a header, and parses the value. */
export function handleEvent(value: Buffer | string | null, eventType: unknown): void {
  const { parcels } = JSON.parse(value!.toString()) as ReturnType<typeof shipment>;
  if (parcels.length !== PARCEL_COUNT || String(eventType) !== EVENT_TYPE)
    throw new Error(`Consumed an event that the benchmark did not send: ${String(value)}`);
}

function shipment(index: number) {
  return {
    shipmentId: digest(`shipment ${index}`, 32),
    dispatchedAt: new Date(Date.UTC(2026, 0, 1, 0, 0, index)),
    carrier: "Northern Freight",
    recipient: {
      name: `Recipient ${index}`,
      city: CITIES[index % CITIES.length],
      floor: index % 9,
    },
    parcels: Array.from({ length: PARCEL_COUNT }, (_, parcel) => ({
      trackingCode: digest(`parcel ${index} ${parcel}`, 14),
      contents: `Spare part ${(index + parcel) % 400}`,
      weightGrams: 250 + ((index * 53 + parcel * 701) % 8_000),
      isFragile: (index + parcel) % 5 === 0,
      service: "next-day",
    })),
  };
}

function digest(seed: string, length: number): string {
  return createHash("sha256").update(seed).digest("hex").slice(0, length);
}
