import type { NodeRow } from '../../../../protocol/rows.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { machineOf } from '../../../base/story/actors.ts';

type Run = NonNullable<NodeRow['kubeadm']>;

/** Returns a machine's run of kubeadm. Rows follow their captions, so the lit phase counts as begun. */
export function useRun({ name, kubeadm }: NodeRow): Run | undefined {
  const lit = usePlayback(({ story, lit: n }) => {
    const hop = story?.hops[n - 1];
    return hop?.verb === 'KubeadmPhase' && machineOf(hop.from) === name ? hop.object : '';
  });
  const [action, ...path] = lit.split('/');
  const phase = path.join('/');
  const phases = kubeadm && kubeadm.action === action ? kubeadm.phases : [];
  if (lit === '' || phases.includes(phase)) return kubeadm;
  return { action: action as Run['action'], phases: [...phases, phase], state: 'running' };
}
