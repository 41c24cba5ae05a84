import type { Node } from '../../../engine/api/core/node/fields.ts';
import { runsInContainer } from '../../../engine/runtime/daemons.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { Puzzle } from '../../../protocol/problems.ts';
import { ailmentsOf } from '../../simulated/ailments.ts';
import { problemsIfCheap } from '../components/clusterProblems.ts';
import { isChange } from '../../../protocol/isChange.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import { statusOf } from '../../rows/nodeRow.ts';
import type { Run } from '../../run/Run.ts';
import { kernelFindings } from '../components/kernelFindings.ts';

/** A fault shows again within this time after a restart. */
const SETTLED_US = 10 * SECOND;

/** Returns whether a machine's programs and the cluster's add-ons work. */
function isWell(c: Cluster, machine: string): boolean {
  const kubelet = c.kubelets.find((k) => k.machine === machine);
  const node = newestMember(c).state.kvs.get(`/registry/nodes/${machine}`)?.value;
  if (!kubelet?.up || statusOf(node as Node | undefined) !== 'Ready') return false;
  const isOwn = (key: string): boolean => key.includes('/kube-system/');
  return (
    kubelet.statics.state.supervised.values().every((s) => s.started) &&
    !kernelFindings(c).some(({ at }) => at === `${machine}/kernel`) &&
    !ailmentsOf(c).some(
      (a) => a.site.machine === machine || runsInContainer(c.sim.find(a.id) ?? kubelet),
    ) &&
    !problemsIfCheap(c)?.some((f) => isOwn(f.object) && !f.object.startsWith('Pod/'))
  );
}

/** Returns the newest puzzle up to the present moment, from the recorded commands. */
export function puzzleOf({ cluster, commands }: Run): Puzzle | null {
  const { now } = cluster.sim;
  const begun = commands.findLastIndex(
    ({ command: c, at }) => at <= now && c.do === 'break' && c.step === 'puzzle',
  );
  const begin = commands[begun];
  if (begin?.command.do !== 'break') return null;
  const { fault, machine } = begin.command;
  const later = commands.slice(begun + 1).filter(({ at }) => at <= now);
  const stepAt = (step: string): number =>
    later.findIndex(({ command: c }) => c.do === 'break' && c.step === step);
  const known = { fault, machine, since: begin.at, isRevealed: stepAt('reveal') >= 0 };
  if (stepAt('solved') >= 0) return { ...known, state: 'solved' };
  const repair = later.slice(stepAt('end') + 1).findLast(({ command }) => isChange(command));
  const isMended =
    stepAt('end') >= 0 && repair && now - repair.at >= SETTLED_US && isWell(cluster, machine);
  return { ...known, state: isMended ? 'mended' : 'open' };
}
