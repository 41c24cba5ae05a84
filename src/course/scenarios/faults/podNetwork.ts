import type { UsualFault } from './UsualFault.ts';

const NODE = { component: 'kernel', on: 'worker' } as const;
const RULE = 'INPUT -p udp --dport 8472 -j DROP';

function turningOff(parameter: string) {
  return {
    ...NODE,
    breaks: [`ssh {node} sysctl -w ${parameter}=0`],
    mends: [`ssh {node} sysctl -w ${parameter}=1`],
    symptom: { command: `ssh {node} sysctl ${parameter}`, shows: '= 0' },
  };
}

export const POD_NETWORK_FAULTS: readonly UsualFault[] = [
  {
    id: 'network-forwarding',
    title: { en: 'IP forwarding is off', ko: 'IP 포워딩이 꺼져 있음' },
    ...turningOff('net.ipv4.ip_forward'),
  },
  {
    id: 'network-bridge',
    title: {
      en: 'Packets on the bridge bypass iptables',
      ko: '브리지의 패킷이 iptables를 거치지 않음',
    },
    ...turningOff('net.bridge.bridge-nf-call-iptables'),
  },
  {
    id: 'network-tunnel-port',
    title: { en: 'A firewall blocks the VXLAN port', ko: '방화벽이 VXLAN 포트를 차단함' },
    ...NODE,
    backend: 'vxlan',
    breaks: [`ssh {node} iptables -I ${RULE}`],
    mends: [`ssh {node} iptables -D ${RULE}`],
    symptom: { command: 'ssh {node} iptables -S INPUT', shows: '--dport 8472 -j DROP' },
  },
];
