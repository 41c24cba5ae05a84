import type { ConfigMap } from '../../api/core/configmap/fields.ts';
import { readCorefile } from '../../api/corefile/readCorefile.ts';
import { issuedSecrets } from '../../api/operators/productsOf.ts';
import type { AdmissionPlugin } from './Admission.ts';

const SOURCE = { path: 'Corefile', port: 53, nameServers: () => ['10.0.0.2'] };

function corefileWarnings({ metadata, data }: ConfigMap): readonly string[] {
  if (metadata?.name !== 'coredns' || metadata.namespace !== 'kube-system') return [];
  const corefile = readCorefile(data?.['Corefile'] ?? '', SOURCE);
  const ignored = 'unmodelled' in corefile ? corefile.unmodelled.join(', ') : '';
  return ignored
    ? [`not modelled: in the Corefile: ${ignored.slice(0, 200).replace(/[^ -~]/g, '?')}`]
    : [];
}

/** Warns of objects that a real add-on would act on and its model does not. Has no upstream counterpart. */
export const unmodelledAddons: AdmissionPlugin = {
  name: 'UnmodelledAddons',
  kinds: ['ConfigMap', 'Ingress'],
  customKinds: ['Certificate', 'Issuer', 'ClusterIssuer', 'Gateway'],
  warnings({ kind, object, subresource }, env) {
    if (!object || subresource) return [];
    if (kind.group === '') return corefileWarnings(object as ConfigMap);
    // A real controller can connect to `kubarium serve`.
    if (env.host) return [];
    if (issuedSecrets(object).length > 0)
      return [`not modelled: cert-manager; no certificate is issued for this ${kind.kind}`];
    if (kind.group !== 'cert-manager.io') return [];
    return [
      `not modelled: a controller for ${kind.group}; this ${kind.kind} is stored and does not become ready`,
    ];
  },
};
