import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import type { Invocation } from './Command.ts';

/** Adds the command line to an object or a merge patch when `--record` is given. */
export function withChangeCause(c: Invocation, o: KubeObject): KubeObject {
  if (!c.flags.bool('record')) return o;
  const cause = ['kubectl', c.verb, ...c.args, ...c.flags.words()].join(' ');
  const annotations = { ...o.metadata?.annotations, 'kubernetes.io/change-cause': cause };
  return { ...o, metadata: { ...o.metadata, annotations } };
}
