/** Options of the HTTP server of the monitor or the console. */
export interface ServerOptions {
  /** Listen address as `HOST:PORT`. Port 0 selects a free port. Default: `localhost:8092`. */
  readonly listen?: string | undefined;
  /** Bearer token required on every request. At least 16 characters. */
  readonly token?: string | undefined;
  /** Allows a non-loopback address, or a console with Kafka credentials, without a token. */
  readonly insecureListen?: boolean | undefined;
  /** Rejects all requests that make changes. */
  readonly readOnly?: boolean | undefined;
}

/** The monitor's HTTP server. */
export interface MonitorServer extends AsyncDisposable {
  /** Base URL, such as `http://localhost:8092`. */
  readonly url: string;
  /** Closes the server and its connections. The monitor keeps running. */
  close(): Promise<void>;
}
