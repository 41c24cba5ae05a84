import type { CommandLine } from './CommandLine.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';

export const CHANGE_CAUSE = 'kubernetes.io/change-cause';

/** Adds the command line to an object or a merge patch when `--record` is given. */
export function withChangeCause(c: CommandLine, o: KubeObject): KubeObject {
  if (!c.flags.bool('record')) return o;
  const cause = ['kubectl', c.verb, ...c.args, ...c.flags.words()].join(' ');
  const annotations = { ...o.metadata?.annotations, [CHANGE_CAUSE]: cause };
  return { ...o, metadata: { ...o.metadata, annotations } };
}
