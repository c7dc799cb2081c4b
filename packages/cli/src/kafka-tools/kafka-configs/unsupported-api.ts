import { ProtocolError } from "@naru/protocol";

/** Adds the API's name to an unsupported-version error, as Kafka's client does. */
export async function withApiName<Answer>(api: string, answer: Promise<Answer>): Promise<Answer> {
  try {
    return await answer;
  } catch (error) {
    if (!(error instanceof ProtocolError) || error.code !== "UNSUPPORTED_VERSION") throw error;
    const enumName = api.replaceAll(/(?<=[a-z])(?=[A-Z])/g, "_").toUpperCase();
    throw new ProtocolError("UNSUPPORTED_VERSION", `The node does not support ${enumName}`, {
      cause: error,
    });
  }
}
