import { ConnectionError, errorByCode } from "@naru/protocol";
import { isErrorNamed } from "@naru/runtime";
import { BrokerConnection } from "./broker-connection.ts";
import type { BrokerAddress, ConnectionOptions } from "./connection-options.ts";
import { negotiate } from "./negotiate.ts";

/**
 * Version 4 only lists more features, which a new connection does not need. It costs a second round
 * trip before Kafka 3.9, and Azure Event Hubs resets the connection instead of rejecting it.
 */
const API_VERSIONS_VERSION = 3;

/**
 * Connects, negotiates API versions, and authenticates if the options have credentials. Aborting
 * the signal during setup closes the connection.
 */
export async function openConnection(
  address: BrokerAddress,
  options: ConnectionOptions,
  signal?: AbortSignal,
): Promise<BrokerConnection> {
  const connection = await BrokerConnection.connect(address, options, signal);
  const onAbort = (): void => connection.close();
  signal?.addEventListener("abort", onAbort);

  try {
    signal?.throwIfAborted();
    await negotiateVersions(connection);
    await connection.logIn();
    return connection;
  } catch (error) {
    connection.close();
    throw error;
  } finally {
    signal?.removeEventListener("abort", onAbort);
  }
}

/** Negotiates API versions. Failures are retriable, because a proxy or broker may be starting. */
async function negotiateVersions(connection: BrokerConnection): Promise<void> {
  const broker = `${connection.address.host}:${connection.address.port}`;
  const failure = (reason: string, cause?: Error): Error =>
    new ConnectionError(`${broker}: ApiVersions failed: ${reason}`, { cause, broker });
  const { errorCode } = await negotiate(connection, API_VERSIONS_VERSION).catch(
    (error: unknown) => {
      throw isErrorNamed(error, "DecodeError") ? failure(error.message, error) : error;
    },
  );
  if (errorCode !== 0) throw failure(`the broker returned ${errorByCode(errorCode)}.`);
}
