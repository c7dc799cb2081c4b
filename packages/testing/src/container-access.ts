import type { Broker, BrokerOptions } from "@naru/broker";
import { DOCKER_HOST_NAME, isLoopbackHost } from "@naru/broker/tools";

/** Returns the broker settings for the `containers` option. */
export function containerConfig(containers: boolean | string): BrokerOptions["config"] {
  if (containers === false) return {};
  return { "naru.containers.host": containers === true ? DOCKER_HOST_NAME : containers };
}

/**
 * Returns the listeners that advertise their own address, or all if none does. A client continues
 * with the advertised address, and one that is meant for containers is unreachable from the host.
 */
export function hostListeners(broker: Broker): { bound: string; advertised: string | undefined }[] {
  const all = broker.bootstrapServers.split(",").map((bound, index) => {
    const { name, host, port } = broker.endpoints[index]!;
    const target = broker.advertisedListeners.find((each) => each.name === name);
    const isSelfAdvertised =
      target?.port === port && (target.host === host || isLoopbackHost(target.host));
    return { bound, advertised: target && `${target.host}:${target.port}`, isSelfAdvertised };
  });

  const selfAdvertised = all.filter(({ isSelfAdvertised }) => isSelfAdvertised);
  return selfAdvertised.length > 0 ? selfAdvertised : all;
}
