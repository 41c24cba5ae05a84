import type { Pod } from '../api/core/pod/fields.ts';
import type { PodActions, ToKill } from './podActions.ts';
import type { AnyContainer } from './podSpec.ts';
import { containersToReset } from './restartAll.ts';
import type { RuntimePod } from '../runtime/RuntimePod.ts';

/** One step of a sync. */
export type Step =
  | { readonly step: 'killPod' }
  | { readonly step: 'kill'; readonly kill: ToKill }
  | { readonly step: 'sandbox'; readonly attempt: number }
  | { readonly step: 'remove'; readonly id: string }
  | { readonly step: 'resize' }
  | { readonly step: 'start'; readonly container: AnyContainer; readonly init: boolean };

/** Returns the steps that carry out a sync's actions. */
export function syncSteps(a: PodActions): readonly Step[] {
  const steps: Step[] = a.killPod
    ? [{ step: 'killPod' }]
    : a.kill.map((kill): Step => ({ step: 'kill', kill }));
  if (a.createSandbox) steps.push({ step: 'sandbox', attempt: a.attempt });
  if (a.killPod && !a.createSandbox) return steps;
  for (const container of a.startEphemeral) steps.push({ step: 'start', container, init: false });
  for (const container of a.startInit) steps.push({ step: 'start', container, init: true });
  if (!a.createSandbox) steps.push({ step: 'resize' });
  for (const container of a.start) steps.push({ step: 'start', container, init: false });
  return steps;
}

/** Returns the steps that kill and remove all containers; the sandbox stays. */
export function resetSteps(pod: Pod, runtime: RuntimePod): readonly Step[] {
  return containersToReset(pod, runtime).flatMap(({ id, name, state }): Step[] => {
    const kill: ToKill = { id, name, message: 'killing', reason: 'restartAll' };
    const remove: Step = { step: 'remove', id };
    return state === 'exited' ? [remove] : [{ step: 'kill', kill }, remove];
  });
}
