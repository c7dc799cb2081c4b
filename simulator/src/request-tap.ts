import { apiByKey } from "@naru/protocol";
import type { Network } from "@naru/runtime";
import { frameSplitter } from "./frame-splitter.ts";

/** The client ID follows the API key, the version, the correlation ID and its own length. */
const CLIENT_ID_POSITION = 10;

interface Observer {
  onRequest(request: { readonly api: string; readonly clientId: string }): void;
  onConnect(host: string): void;
}

/** Wraps a node's network to report its incoming requests and its attempts to connect. */
export function tapRequests(network: Network, observer: Observer): Network {
  const onFrame = (frame: Buffer): void => {
    const api = apiByKey(frame.readInt16BE(0))!.name;
    const end = CLIENT_ID_POSITION + frame.readInt16BE(CLIENT_ID_POSITION - 2);
    observer.onRequest({ api, clientId: frame.toString("utf8", CLIENT_ID_POSITION, end) });
  };

  return {
    ...network,
    connect: (address, ...rest) => {
      observer.onConnect(address.host);
      return network.connect(address, ...rest);
    },
    listen: (address, accept) =>
      network.listen(address, (connection) => {
        const receiver = accept(connection);
        const split = frameSplitter(onFrame);
        return {
          receiveInto: () => receiver.receiveInto(),
          drained: () => receiver.drained(),
          closed: (error) => receiver.closed(error),
          received: (bytes) => {
            split([bytes]);
            receiver.received(bytes);
          },
        };
      }),
  };
}
