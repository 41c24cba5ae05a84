import type { ProxyConfig } from '../../rules/model/ProxyConfig.ts';
import type { ProxyModel } from '../../rules/model/ProxyModel.ts';

/** Returns a key of the settings that affect rules; nodes with equal keys share their rules. */
export function configKey(m: ProxyModel, c: ProxyConfig): string {
  const ranges = m.ports.some((p) => p.port.sourceRanges.length > 0);
  const addresses = c.nodePortAddresses.length > 0;
  const settings = [
    c.clusterCIDRs,
    c.masqueradeAll,
    c.masqueradeBit,
    c.localhostNodePorts,
    c.nodePortAddresses,
  ];
  return `${ranges || addresses ? c.nodeName : ''} ${settings.join(' ')}`;
}
