import type { MetadataImage } from "../metadata/metadata-image.ts";

/** A broker's address in Produce and Fetch responses, which saves the client a Metadata request. */
export interface NodeEndpointResponse {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
}

/** Returns the endpoints of the unfenced brokers on the client's listener. */
export function endpointsOf(image: MetadataImage, listenerName: string): NodeEndpointResponse[] {
  const responses: NodeEndpointResponse[] = [];
  for (const broker of image.brokers.values()) {
    const endpoint = broker.endpoints.find(({ name }) => name === listenerName);
    if (broker.fenced || endpoint === undefined) continue;
    responses.push({
      nodeId: broker.id,
      host: endpoint.host,
      port: endpoint.port,
      rack: broker.rack,
    });
  }
  return responses;
}
