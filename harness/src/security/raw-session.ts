// Sends raw requests and SASL messages to a broker, over a real or a simulated network.
import { createHash, createHmac, pbkdf2Sync } from "node:crypto";

import { apis, errorByCode, type Reader, type Writer } from "@naru/protocol";
import { allMessages } from "@naru/protocol/messages/all-messages";

import type { SaslAuthenticateResponse } from "@naru/protocol/messages/sasl-authenticate";
import type { Network } from "@naru/runtime";
import { WireClient } from "../../../packages/broker/test/wire-client.ts";

export type ApiName = keyof typeof apis;

/** A connection that sends any request by API name. */
export class RawSession implements Disposable {
  readonly client: WireClient;

  private constructor(client: WireClient) {
    this.client = client;
  }

  static async open(network: Network, address: string): Promise<RawSession> {
    return new RawSession(await WireClient.connect(network, address));
  }

  /** Sends a request. Rejects if the broker closes the connection. */
  send<Response = object>(name: ApiName, request: object, version?: number): Promise<Response> {
    const [requestSchema, responseSchema] = ["Request", "Response"].map((kind) =>
      allMessages.find((message) => message.name === name + kind)!,
    );
    const codec = {
      api: apis[name],
      encode: (writer: Writer, draft: object, at: number) =>
        requestSchema!.encode(writer, draft as never, at),
      decode: (reader: Reader, at: number) => responseSchema!.decode(reader, at) as Response,
    };
    return this.client.call(codec, request, version);
  }

  /** Returns the distinct error names in the response, "NONE" if there are none, or "closed". */
  async errorsOf(name: ApiName, request: object, version?: number): Promise<string> {
    const response = await this.send(name, request, version).catch(() => undefined);
    if (response === undefined) return "closed";
    const codes = JSON.stringify(response).matchAll(/rrorCode":(-?[1-9]\d*)/g);
    return (
      [...new Set(Array.from(codes, ([, code]) => errorByCode(Number(code))))].join() || "NONE"
    );
  }

  handshake(mechanism: string): Promise<string> {
    return this.errorsOf("SaslHandshake", { mechanism });
  }

  /** Sends one SASL message. Returns the server's message, its error, or "closed". */
  sendSasl(message: string): Promise<string> {
    return this.send<SaslAuthenticateResponse>("SaslAuthenticate", {
      authBytes: Buffer.from(message),
    }).then(
      ({ errorCode, errorMessage, authBytes }) =>
        errorCode === 0
          ? Buffer.from(authBytes).toString()
          : `${errorByCode(errorCode)}: ${errorMessage}`,
      () => "closed",
    );
  }

  /** Authenticates with PLAIN. Returns "" on success. */
  async plain(user: string, password: string): Promise<string> {
    const error = await this.handshake("PLAIN");
    return error === "NONE" ? this.sendSasl(`\0${user}\0${password}`) : error;
  }

  /**
   * Authenticates with SCRAM-SHA-256 and returns the messages. `nonceOf` can alter the last one.
   */
  async scram(
    user: string,
    password: string,
    {
      header = "n,,",
      extensions = "",
      nonceOf = (fullNonce: string) => fullNonce,
      beforeFinalMessage = async () => {},
    } = {},
  ): Promise<{ first: string; challenge: string; last: string; outcome: string }> {
    await this.handshake("SCRAM-SHA-256");
    const bare = `n=${user},r=client${extensions}`;
    const first = header + bare;
    const challenge = await this.sendSasl(first);
    const [, nonce, salt = "", iterations] = /^r=(.*),s=(.*),i=(\d+)$/.exec(challenge) ?? [];
    if (nonce === undefined) return { first, challenge, last: "", outcome: `at once ${challenge}` };
    await beforeFinalMessage();
    const salted = pbkdf2Sync(
      password,
      Buffer.from(salt, "base64"),
      Number(iterations),
      32,
      "sha256",
    );
    const key = createHmac("sha256", salted).update("Client Key").digest();
    const withoutProof = `c=${btoa(header)},r=${nonceOf(nonce)}`;
    const signature = createHmac("sha256", createHash("sha256").update(key).digest())
      .update(`${bare},${challenge},${withoutProof}`)
      .digest();
    const last = `${withoutProof},p=${Buffer.from(key.map((byte, at) => byte ^ signature[at]!)).toString("base64")}`;
    return { first, challenge, last, outcome: (await this.sendSasl(last)).replace(/^v=.*/, "in") };
  }

  /** Returns "NONE" if the broker still serves this connection, or "closed". */
  probe(): Promise<string> {
    return this.errorsOf("Metadata", { topics: [] });
  }

  [Symbol.dispose](): void {
    this.client.close();
  }
}
