import type { NetworkPolicyPort } from '../../../engine/api/networking/networkpolicy/fields.ts';

/** Returns `80`, `http`, `8000-9000` or `53/UDP`. */
export function portText({ port, endPort, protocol = 'TCP' }: NetworkPolicyPort): string {
  if (port === undefined) return protocol;
  return `${port}${endPort ? `-${endPort}` : ''}${protocol === 'TCP' ? '' : `/${protocol}`}`;
}
