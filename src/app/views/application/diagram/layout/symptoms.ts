import type { AppNamespace, AppService, AppWorkload } from '../../../../../protocol/application.ts';
import { gatewaySymptoms } from '../../gateway/symptoms.ts';

function service(s: AppService, reached: ReadonlySet<string>): AppService {
  const workloads = reached.has(s.key) ? s.workloads.filter((key) => reached.has(key)) : [];
  const ports = s.ports.map((port) => ({ ...port, targetPort: '' }));
  const elsewhere = s.type === 'ExternalName' ? s.elsewhere : [];
  return { ...s, ports, workloads, elsewhere, selector: [], endpoints: [] };
}

function workload({ ingress: _, egress: __, ...w }: AppWorkload): AppWorkload {
  return { ...w, image: '', uses: [], pods: w.pods.map((pod) => ({ ...pod, sockets: [] })) };
}

/** Returns a Namespace with only what `kubectl get` prints and the user's requests have shown. */
export function symptomsOf(ns: AppNamespace, reached: ReadonlySet<string>): AppNamespace {
  return {
    ...ns,
    services: ns.services.map((s) => service(s, reached)),
    workloads: ns.workloads.map(workload),
    shelf: ns.shelf.map((item) => ({ ...item, keys: [] })),
    ...(ns.gatewayApi && { gatewayApi: gatewaySymptoms(ns.gatewayApi, reached) }),
  };
}
