import { machineOf } from './actors.ts';
import type { Story } from './Hop.ts';

/** What a story has achieved: the key of a sentence, and the machine that it names. */
export interface Conclusion {
  readonly code: 'done.joined' | 'done.restored';
  readonly machine: string;
}

/** Returns what was done in a story whose last hops are only side effects of it. */
export function conclusionOf(story: Story | undefined): Conclusion | undefined {
  const hops = story?.hops ?? [];
  const restore = hops.find((h) => h.code === 'work.Restored');
  if (restore) return { code: 'done.restored', machine: machineOf(restore.from) };
  const machine = machineOf(hops.find((h) => h.code === 'kubeadm.kubelet-start')?.from ?? '');
  const isReady = hops.some(
    ({ object, params }) =>
      object.endsWith(`/nodes/${machine}/status`) && params['note'] === 'Ready=True',
  );
  return isReady ? { code: 'done.joined', machine } : undefined;
}
