// Shared test fixture: a broker with scripted responses on a simulated network.
import {
  apiByKey,
  apis,
  codeOf,
  Reader,
  requestHeaderVersion,
  responseHeaderVersion,
  Writer,
} from "@naru/protocol";
import { encodeApiVersionsResponse } from "@naru/protocol/messages/api-versions";
import { encodeMetadataResponse } from "@naru/protocol/messages/metadata";
import { decodeRequestHeader } from "@naru/protocol/messages/request-header";
import { encodeResponseHeader } from "@naru/protocol/messages/response-header";
import {
  decodeSaslAuthenticateRequest,
  encodeSaslAuthenticateResponse,
  type SaslAuthenticateResponseDraft,
} from "@naru/protocol/messages/sasl-authenticate";
import { encodeSaslHandshakeResponse } from "@naru/protocol/messages/sasl-handshake";
import type { Connection, Receiver } from "@naru/runtime";
import type { SimulatedRuntime } from "@naru/runtime/simulated";
import { FrameCollector } from "./frame-collector.ts";

const served = [apis.ApiVersions, apis.Metadata, apis.SaslHandshake, apis.SaslAuthenticate];

/** A listener that supports ApiVersions, SASL and Metadata. */
export class ScriptedListener {
  /** The API name of each request in order, with the payload for SaslAuthenticate. */
  readonly requests: string[] = [];
  /** Closes the connection on a Metadata request, as Kafka does for an unauthenticated client. */
  needsLogin = false;
  /** Sent in Metadata responses. The connection is then muted for this long (KIP-219). */
  throttleTimeMs = 0;
  /** The body of the response to any ApiVersions above version 0. */
  versionsRefusal: Uint8Array | undefined;
  /** Closes the connection on a newer ApiVersions request, as Azure Event Hubs does. */
  apiVersionsMax = Infinity;
  mechanisms = ["PLAIN", "OAUTHBEARER"];
  /** Returns the fields of a SaslAuthenticate response. An empty object means success. */
  authenticate: (message: string) => Partial<SaslAuthenticateResponseDraft> = () => ({});

  readonly #sim: SimulatedRuntime;

  private constructor(sim: SimulatedRuntime) {
    this.#sim = sim;
  }

  static async start(sim: SimulatedRuntime): Promise<ScriptedListener> {
    const listener = new ScriptedListener(sim);
    const { network } = sim.node("broker");
    await sim.run(
      network.listen({ host: "broker", port: 9092 }, (connection) => listener.#accept(connection)),
    );
    return listener;
  }

  #accept(connection: Connection): Receiver {
    const frames = new FrameCollector((frame) => {
      const header = new Reader(frame);
      const [key, version] = [header.int16("key"), header.int16("version")];
      const isMetadata = key === apis.Metadata.key;
      const isTooNew = key === apis.ApiVersions.key && version > this.apiVersionsMax;
      if (isTooNew || (this.needsLogin && isMetadata)) connection.end();
      else connection.write(this.#response(frame));
      if (!isMetadata || this.throttleTimeMs === 0) return;
      connection.pause();
      this.#sim.clock.schedule(this.throttleTimeMs, () => connection.resume());
    });
    return {
      receiveInto: () => frames.free,
      received: (bytes) => frames.add(bytes),
      drained() {},
      closed() {},
    };
  }

  #response(frame: Uint8Array): Uint8Array[] {
    const peek = new Reader(frame);
    const api = apiByKey(peek.int16("key"))!;
    const version = peek.int16("version");
    const reader = new Reader(frame);
    const { correlationId } = decodeRequestHeader(reader, requestHeaderVersion(api, version));
    const writer = new Writer();
    const mark = writer.beginFrame();
    encodeResponseHeader(writer, { correlationId }, responseHeaderVersion(api, version));
    this.#body(api.key, { reader, writer, version });
    writer.endFrame(mark);
    return writer.finish();
  }

  #body(key: number, { reader, writer, version }: Body): void {
    switch (key) {
      case apis.ApiVersions.key: {
        const apiKeys = served.map((api) => ({
          apiKey: api.key,
          minVersion: api.minVersion,
          maxVersion: api.maxStableVersion,
        }));
        this.requests.push("ApiVersions");
        if (version > 0 && this.versionsRefusal !== undefined) writer.raw(this.versionsRefusal);
        else encodeApiVersionsResponse(writer, { errorCode: 0, apiKeys }, version);
        break;
      }
      case apis.SaslHandshake.key: {
        this.requests.push("SaslHandshake");
        const errorCode = codeOf(this.mechanisms.length > 0 ? "NONE" : "ILLEGAL_SASL_STATE");
        encodeSaslHandshakeResponse(writer, { errorCode, mechanisms: this.mechanisms }, version);
        break;
      }
      case apis.SaslAuthenticate.key: {
        const { authBytes } = decodeSaslAuthenticateRequest(reader, version);
        const message = Buffer.from(authBytes).toString();
        this.requests.push(`SaslAuthenticate ${JSON.stringify(message)}`);
        const accepted = { errorCode: 0, errorMessage: null, authBytes: new Uint8Array() };
        const response = { ...accepted, ...this.authenticate(message) };
        encodeSaslAuthenticateResponse(writer, response, version);
        break;
      }
      default:
        this.requests.push("Metadata");
        encodeMetadataResponse(
          writer,
          { throttleTimeMs: this.throttleTimeMs, brokers: [], controllerId: -1, topics: [] },
          version,
        );
    }
  }
}

interface Body {
  readonly reader: Reader;
  readonly writer: Writer;
  readonly version: number;
}
