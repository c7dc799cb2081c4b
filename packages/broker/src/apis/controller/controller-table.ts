import { apiVersionsApi } from "../api-versions.ts";
import type { AnyApi } from "../api.ts";
import { describeAclsApi } from "../describe-acls.ts";
import { saslAuthenticateApi } from "../sasl-authenticate.ts";
import { saslHandshakeApi } from "../sasl-handshake.ts";
import { requestTable } from "../table.ts";
import type { ApiController } from "./api-controller.ts";
import { describeControllerSettingsApi } from "./describe-controller-settings.ts";
import { describeControllersApi } from "./describe-controllers.ts";
import { envelopeApi } from "./envelope.ts";
import { fetchMetadataApi } from "./fetch-metadata.ts";
import { fetchSnapshotApi } from "./fetch-snapshot.ts";
import { brokerLifecycleApis, forwardedApis } from "./controller-handlers.ts";

/** Returns all APIs of the controller listener, used by brokers and by `--bootstrap-controller`. */
export function controllerTable(controller: ApiController): readonly AnyApi[] {
  const forwarded = forwardedApis(controller);
  const apis: readonly AnyApi[] = [
    ...forwarded,
    ...brokerLifecycleApis(controller),
    fetchMetadataApi(controller),
    fetchSnapshotApi(controller),
    envelopeApi(controller, requestTable(forwarded)),
    describeControllersApi(controller),
    describeControllerSettingsApi(controller),
    describeAclsApi(controller),
    saslHandshakeApi(),
    saslAuthenticateApi(),
    apiVersionsApi(controller, () => apis, "controller"),
  ];
  return apis;
}
