import type { handleEvent, ServiceEvent } from "./events.ts";

export type Send = (event: ServiceEvent) => Promise<unknown>;
export type Handler = typeof handleEvent;

export interface ServiceClient {
  connectProducer?(): Promise<Send>;
  consume(handler: Handler): Promise<unknown>;
}
