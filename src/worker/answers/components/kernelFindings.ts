import type { Cluster } from '../../../engine/Cluster.ts';
import { KERNEL_SWITCHES } from '../../../engine/network/kernel/kernelSwitches.ts';
import type { Finding } from '../../../protocol/problems.ts';
import { code } from '../diagnosis/wording.ts';
import { findingOf, typed } from './componentFindings.ts';
import { TUNNEL_PORT } from '../../../engine/network/interfaces/addresses.ts';
import { TUNNEL_RULE_TEXT } from '../../../engine/network/kernel/tunnelRule.ts';

const EFFECTS = {
  ipForward: {
    en: 'The node does not forward packets, so its Pods and Pods on other nodes cannot reach each other.',
    ko: '노드가 패킷을 전달하지 않아 이 노드의 Pod와 다른 노드의 Pod가 서로 통신하지 못합니다.',
  },
  bridgeNetfilter: {
    en: 'Packets between its Pods bypass the Service rules, so a request times out when a Service picks a Pod on the same node.',
    ko: '이 노드의 Pod끼리 주고받는 패킷이 규칙을 거치지 않아, Service가 같은 노드의 Pod를 고르면 요청이 타임아웃됩니다.',
  },
};

/** Returns a finding for each kernel parameter that the Pod network needs and that is off. */
function parametersOff({ kernels }: Cluster): readonly Finding[] {
  return KERNEL_SWITCHES.flatMap(({ name, field }) =>
    kernels
      .filter(({ up, kernel }) => up && !kernel.state[field])
      .map(({ machine }) => ({
        ...findingOf(`${machine}/kernel`, [], {
          id: 'kernel-parameter-off',
          says: {
            en: `**${code(name)} is 0 on ${machine}.** ${EFFECTS[field].en}`,
            ko: `**${machine}의 ${code(name)} 값이 0입니다.** ${EFFECTS[field].ko}`,
          },
          action: typed(`ssh ${machine} sysctl -w ${name}=1`, 'Turn it on', '켜기'),
        }),
        other: `${machine}/${name}`,
      })),
  );
}

function tunnelBlocked(machine: string): Finding {
  return findingOf(`${machine}/kernel`, [], {
    id: 'tunnel-port-blocked',
    says: {
      en: `**A firewall rule drops UDP port ${TUNNEL_PORT} on ${machine}.** VXLAN uses this port, so packets from other nodes cannot reach this node’s Pods.`,
      ko: `**${machine}의 방화벽 규칙이 UDP ${TUNNEL_PORT} 포트를 차단합니다.** VXLAN이 쓰는 포트이므로 다른 노드에서 온 패킷이 이 노드의 Pod에 닿지 못합니다.`,
    },
    action: typed(`ssh ${machine} iptables -D ${TUNNEL_RULE_TEXT}`, 'Delete the rule', '규칙 삭제'),
  });
}

/** Returns the settings of the nodes' kernels that break the Pod network. */
export function kernelFindings(cluster: Cluster): readonly Finding[] {
  const { kernels, fabric } = cluster;
  const blocked =
    fabric.backend === 'vxlan' ? kernels.filter((k) => k.up && k.kernel.state.dropsTunnel) : [];
  return [...parametersOff(cluster), ...blocked.map(({ machine }) => tunnelBlocked(machine))];
}
