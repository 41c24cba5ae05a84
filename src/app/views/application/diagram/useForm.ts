import { useMemo } from 'react';
import type { Application } from '../../../../protocol/application.ts';
import { sumOf } from '../../../base/kit/sumOf.ts';
import { useHeld } from '../../../base/kit/useHeld.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { WORKLOADS_MAX } from '../applicationStatus.ts';
import { type DiagramForm, formFor, withoutPods } from './formFor.ts';
import type { Panel } from './states.ts';
import type { Shown } from './useShown.ts';

/** Returns how the whole application is drawn. `hasFrames`: an empty Namespace must be drawn. */
export function useForm(
  { all, open, graph, wording, state: { reached } }: Shown,
  { box, scales, isWhole, savesHeight = false }: Panel,
  hasFrames: boolean,
): DiagramForm {
  const namespaces = all.namespaces.filter(({ name }) => open.has(name));
  const count = sumOf(namespaces.map(({ workloads }) => workloads.length));
  const isTooMany = count > WORKLOADS_MAX || graph.stacks.length > 2 * WORKLOADS_MAX;
  const isAllFolded = open.size === 0 && graph.stacks.length > 0 && !hasFrames;
  // As a text, the facts keep their identity while only Pods change.
  const text = isTooMany || isAllFolded ? '' : JSON.stringify(withoutPods({ ...all, namespaces }));
  // A task's focus must not close because Apply has saved a line.
  const keepsFocus = useApplication((s) => s.focus !== '') && isWhole;
  const form = useMemo(() => {
    if (text === '') return 'overview';
    const fitting = { box, scales, isWhole, savesHeight };
    return formFor(JSON.parse(text) as Application, fitting, { ...wording, reached }, keepsFocus);
  }, [text, box, scales, isWhole, savesHeight, wording, reached, keepsFocus]);
  // The calls that a request reveals must not change the form under its dot.
  const held = useHeld(
    form,
    useApplication((s) => s.holding),
  );
  return isTooMany || graph.stacks.length === 0 ? form : held;
}
