import { Reader, responseHeaderVersion } from "@naru/protocol";
import { type Call, requestFrame, type WireConnection } from "@naru/harness/wire/connection";
import { nameOf } from "@naru/harness/wire/topic";
import type { RepeatedRequest } from "./repeated-requests.ts";

const CORRELATION_ID = 1;

/** Sends a request once and returns it with its response. Throws if the response has an error. */
export async function captureRequest<Draft, Response>(
  connection: WireConnection,
  call: Call<Draft, Response>,
  what: {
    readonly version: number;
    readonly draft: Draft;
    errorCodes(response: Response): readonly number[];
  },
): Promise<RepeatedRequest> {
  const { version, draft } = what;
  const request = requestFrame(call, version, draft, CORRELATION_ID);
  connection.send(request);
  const frame = await connection.frame();
  if (frame === undefined) throw new Error(`${call.api.name} ${version}: no answer.`);
  // Copy the frame, because the connection reuses its read buffer.
  const answer = new Uint8Array(frame);
  const reader = new Reader(answer);
  reader.int32("correlationId");
  if (responseHeaderVersion(call.api, version) === 1) reader.skipTags();
  const failed = what.errorCodes(call.decode(reader, version)).find((code) => code !== 0);
  if (failed === undefined) return { request, answer };
  throw new Error(`${call.api.name} ${version}: ${nameOf(failed)}, expected no error.`);
}
