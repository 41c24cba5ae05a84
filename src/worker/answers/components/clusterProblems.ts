import type { Cluster } from '../../../engine/Cluster.ts';
import type { Finding } from '../../../protocol/problems.ts';
import { ailmentsOf } from '../../simulated/ailments.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { Diagnosis } from '../diagnosis/Diagnosis.ts';
import { lastingFailures } from '../diagnosis/requests/lastingFailures.ts';
import { ailingPods, componentFindings } from './componentFindings.ts';
import { kernelFindings } from './kernelFindings.ts';
import { leaderFindings } from './leaderFindings.ts';
import { followsFromNoProxy, proxyFindings } from './proxyFindings.ts';
import { refusedWrites } from './refusedWrites.ts';

/** The API server may be down, so the command runs on the machine. */
function nodeSymptom({ id, at }: Finding): string {
  const [machine, program = ''] = at.replace(/^Node\//, '').split('/');
  const commands: Partial<Record<Finding['id'], string>> = {
    'component-stopped': `systemctl status ${program}`,
    'manifest-missing': 'ls /etc/kubernetes/manifests',
    'kernel-parameter-off': 'sysctl net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables',
    'tunnel-port-blocked': 'iptables -S INPUT',
    'service-proxy-missing': 'crictl ps',
    'service-proxy-stale': 'crictl ps',
  };
  const isUnit = program === 'kubelet' || program === 'containerd';
  const usual = isUnit ? `journalctl -u ${program} -n 20` : 'crictl ps -a';
  return `ssh ${machine} sudo ${commands[id] ?? usual}`;
}

/** Returns the problems of a simulated cluster: those of its own programs, then those of its objects. */
export function clusterProblems(
  cluster: Cluster,
  diagnosis = Diagnosis.of(sourceOf(cluster)),
): readonly Finding[] {
  const ailments = ailmentsOf(cluster);
  const explained = new Set(ailingPods(ailments));
  const hasNetwork = cluster.agents.some((agent) => agent.incarnation > 0);
  // After `kubeadm init`, CoreDNS waits for a Pod network.
  const isExpected = ({ id, at }: Finding): boolean =>
    !hasNetwork && id === 'no-node-fits' && at.includes('/kube-system/');
  const own = [
    ...componentFindings(cluster, ailments),
    ...kernelFindings(cluster),
    ...proxyFindings(cluster),
  ];
  const isExplained = (f: Finding): boolean =>
    f.pods.some((pod) => explained.has(pod)) || (own.length > 0 && followsFromNoProxy(cluster, f));
  const others = diagnosis.findings().filter((f) => !isExpected(f) && !isExplained(f));
  const leaders = leaderFindings(cluster);
  const all = [
    ...own.map((finding) => ({ ...finding, symptom: nodeSymptom(finding) })),
    ...leaders,
    ...refusedWrites(cluster, leaders),
    ...others,
  ];
  const mayExplainFailures = own.length > 0 || all.some((f) => f.tone === 'red' || f.pods[0]);
  return mayExplainFailures ? all : [...lastingFailures(cluster, diagnosis), ...all];
}

/** Returns them unless it would be a large cluster's first diagnosis. */
export function problemsIfCheap(cluster: Cluster): readonly Finding[] | undefined {
  const diagnosis = Diagnosis.ifCheap(sourceOf(cluster));
  return diagnosis && clusterProblems(cluster, diagnosis);
}
