import { apis } from "@naru/protocol";
import type { Network } from "@naru/runtime";
import { frameSplitter } from "./frame-splitter.ts";

/** The client ID follows the API key, the version, the correlation ID and its own length. */
const CLIENT_ID_POSITION = 10;

/** Wraps a broker's network to report each Fetch request from a follower. */
export function tapFetches(network: Network, onFetch: (followerId: number) => void): Network {
  const take = (frame: Buffer): void => {
    if (frame.readInt16BE(0) !== apis.Fetch.key) return;
    const end = CLIENT_ID_POSITION + frame.readInt16BE(CLIENT_ID_POSITION - 2);
    const follower = /^broker-(\d+)-fetcher$/.exec(frame.toString("utf8", CLIENT_ID_POSITION, end));
    if (follower !== null) onFetch(Number(follower[1]));
  };
  return {
    ...network,
    listen: (address, accept) =>
      network.listen(address, (connection) => {
        const receiver = accept(connection);
        const split = frameSplitter(take);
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
