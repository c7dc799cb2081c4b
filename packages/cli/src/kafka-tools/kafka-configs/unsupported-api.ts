import { ProtocolError } from "@naru/protocol";

/** Adds the API's name to an unsupported-version error, in the words of Kafka's client. */
export async function withApiName<Response>(
  api: string,
  response: Promise<Response>,
): Promise<Response> {
  try {
    return await response;
  } catch (error) {
    if (!(error instanceof ProtocolError) || error.code !== "UNSUPPORTED_VERSION") throw error;

    const enumName = api.replaceAll(/(?<=[a-z])(?=[A-Z])/g, "_").toUpperCase();
    // Every broker supports Metadata, so that node is a controller and its version is irrelevant.
    const detail = api === "Metadata" ? "" : `. ${error.message}`;
    throw new ProtocolError(
      "UNSUPPORTED_VERSION",
      `The node does not support ${enumName}${detail}`,
      {
        cause: error,
      },
    );
  }
}
