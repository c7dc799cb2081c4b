// Internal exports for the `naru` command and the console.
export { isHttpUrl, problemsOf } from "./monitor-options.ts";
export { sendTestAlert } from "./node/receivers.ts";
