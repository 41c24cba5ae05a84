import { TUNNEL_PORT } from '../interfaces/addresses.ts';
import type { IptablesRule } from '../rules/iptables/IptablesRule.ts';
import { lineId } from './lineId.ts';

/** The rule that a kernel has while `dropsTunnel` is set. */
export const TUNNEL_RULE: IptablesRule = {
  chain: 'INPUT',
  matches: [
    { is: 'protocol', protocol: 'udp' },
    { is: 'dport', port: TUNNEL_PORT },
  ],
  target: { to: 'DROP' },
};

/** It comes before kube-proxy's first rule. */
export const TUNNEL_RULE_ID = lineId('filter', 'INPUT', -1);

/** The rule as the arguments of `iptables -I` and `-D`. */
export const TUNNEL_RULE_TEXT = `INPUT -p udp --dport ${TUNNEL_PORT} -j DROP`;
