import type { ConfigMap } from '../../api/core/configmap/fields.ts';
import type { AdmissionPlugin } from './Admission.ts';

/** The lines of kubeadm's Corefile, and those of the plugins `cache` and `log`. */
const MODELLED_LINE =
  /^(?:|\.:53|errors|health|ready|loop|reload|loadbalance|log|pods insecure|ttl 30|prometheus :9153|forward \. \/etc\/resolv\.conf|(?:kubernetes cluster\.local|fallthrough) in-addr\.arpa ip6\.arpa|(?:cache|disable|lameduck|max_concurrent)\b.*)$/;

function corefileWarnings({ metadata, data }: ConfigMap): readonly string[] {
  if (metadata?.name !== 'coredns' || metadata.namespace !== 'kube-system') return [];
  const lines = (data?.['Corefile'] ?? '')
    .split('\n')
    .map((line) => line.replace(/#.*|[{}]/g, '').trim());
  const ignored = lines.find((line) => !MODELLED_LINE.test(line));
  if (ignored === undefined) return [];
  return [
    `not modelled: changes to the Corefile other than cache and log: ${ignored.slice(0, 80).replace(/[^ -~]/g, '?')}`,
  ];
}

/** Warns of objects that a real add-on would act on and its model does not. Has no upstream counterpart. */
export const unmodelledAddons: AdmissionPlugin = {
  name: 'UnmodelledAddons',
  kinds: ['ConfigMap', 'Certificate', 'Issuer', 'ClusterIssuer'],
  warnings({ kind, object, subresource }, env) {
    if (!object || subresource) return [];
    if (kind.group === '') return corefileWarnings(object as ConfigMap);
    // A real controller can connect to `kubarium serve`.
    if (env.host || kind.group !== 'cert-manager.io') return [];
    return [
      `not modelled: a controller for ${kind.group}; this ${kind.kind} is stored and does not become ready`,
    ];
  },
};
