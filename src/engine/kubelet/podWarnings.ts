import type { Pod } from '../api/core/pod/fields.ts';
import type { ClusterDns } from '../runtime/netFiles.ts';
import { nameserverWarning, usesClusterDns } from '../runtime/netFiles.ts';
import { notModelled } from './notModelled.ts';

/** Returns the warning Events for a Pod that arrives on its node. */
export function podWarnings(pod: Pod, dns: ClusterDns) {
  const { name, namespace, uid } = pod.metadata!;
  const features = notModelled(pod);
  const messages = {
    MissingClusterDNS:
      dns.clusterDNS.length === 0 &&
      usesClusterDns(pod) &&
      `pod: "${name}_${namespace}(${uid})". kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.`,
    DNSConfigForming: nameserverWarning(pod, dns),
    NotModelled: features.length > 0 && `not modelled: ${features.join(', ')}`,
  };
  return Object.entries(messages).flatMap(([reason, message]) =>
    message ? ({ type: 'Warning', reason, message } as const) : [],
  );
}
