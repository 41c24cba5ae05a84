import { isNumericHost } from '../../go/ip.ts';

/** The address of the load balancer in front of the API servers. */
export const ENDPOINT_IP = '10.0.0.10';

/** The port of that load balancer, and of kubeadm's API servers. */
export const API_PORT = 6443;

/** kubeadm's `controlPlaneEndpoint`, as a URL. */
export const CLUSTER_ENDPOINT = `https://${ENDPOINT_IP}:${API_PORT}`;

/** The address of the Service `kubernetes`. */
export const API_SERVICE_IP = '10.96.0.1';

/** Returns the names and addresses in the serving certificate of a machine's API server. */
export function apiServerNames(
  {
    name,
    ip,
    extraNames = [],
  }: { readonly name: string; readonly ip: string; readonly extraNames?: readonly string[] },
  endpoint = CLUSTER_ENDPOINT,
) {
  const named = /\/\/([a-z][^:]*)/i.exec(endpoint)?.slice(1) ?? [];
  const inside = ['', '.default', '.default.svc', '.default.svc.cluster.local'];
  return {
    names: [
      ...new Set([
        name,
        ...named,
        ...inside.map((suffix) => `kubernetes${suffix}`),
        ...extraNames.filter((n) => !isNumericHost(n)),
      ]),
    ],
    addresses: [...new Set([API_SERVICE_IP, ip, ENDPOINT_IP, ...extraNames.filter(isNumericHost)])],
  };
}
