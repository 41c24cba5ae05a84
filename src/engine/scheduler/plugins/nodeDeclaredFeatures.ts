import type { Node } from '../../api/core/node/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { mayRestartAll } from '../../api/core/pod/mayRestartAll.ts';
import { ACTION } from '../framework/ClusterEvent.ts';
import { cycleKey } from '../framework/CycleState.ts';
import type { Plugin } from '../framework/Plugin.ts';
import { SKIP, unresolvable } from '../framework/PluginStatus.ts';
import type { PodInfo } from '../framework/PodInfo.ts';

const NAME = 'NodeDeclaredFeatures';
const REFUSED = unresolvable(NAME, "node(s) didn't match Pod's required features");

interface PreFilter {
  readonly required: readonly string[];
}

const STATE = cycleKey<PreFilter>(NAME);

/**
 * Returns the features that a Pod needs.
 * Models: component-helpers nodedeclaredfeatures/features
 */
export function requiredFeatures({ spec }: Pod): readonly string[] {
  const out: string[] = [];
  if (mayRestartAll(spec)) {
    out.push('RestartAllContainersOnContainerExits');
  }
  if (spec?.hostNetwork === true && spec.hostUsers === false) {
    out.push('UserNamespacesHostNetworkSupport');
  }
  return out;
}

/**
 * Filters by the features that a node's kubelet declares, which vary by version.
 * Models: plugins/nodedeclaredfeatures
 */
export function nodeDeclaredFeatures(): Plugin {
  return {
    name: NAME,
    preFilter(cycle, { pod }) {
      const required = requiredFeatures(pod);
      if (required.length === 0) return SKIP;
      cycle.write(STATE, { required });
      return undefined;
    },
    filter(cycle, _, { node }) {
      const { required } = cycle.read(STATE)!;
      const declared = node.status?.declaredFeatures ?? [];
      return required.every((f) => declared.includes(f)) ? undefined : REFUSED;
    },
    events: [
      {
        event: { resource: 'Node', action: ACTION.Add | ACTION.UpdateNodeDeclaredFeature },
        hint(_, old, now) {
          const of = (n: unknown) => (n as Node).status?.declaredFeatures?.join(' ') ?? '';
          return old === undefined || of(old) !== of(now);
        },
      },
      {
        event: { resource: 'Pod', action: ACTION.Update },
        hint(pod, old, now) {
          if ((now as PodInfo).uid !== pod.uid) return false;
          const of = (p: unknown) => requiredFeatures((p as PodInfo).pod).join(' ');
          return of(old) !== of(now);
        },
      },
    ],
  };
}
