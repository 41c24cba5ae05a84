import { use, useMemo } from 'react';
import type { Application } from '../../../../protocol/application.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { sumOf } from '../../../base/kit/sumOf.ts';
import { useHeld } from '../../../base/kit/useHeld.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import type { DiagramForm } from './diagramStore.ts';
import { wholeShare, withoutPods } from './wholeShare.ts';
import { COLUMNS_MAX } from './layout/frames.ts';
import type { Panel } from './states.ts';
import type { Shown } from './useShown.ts';
import { WORKLOADS_MAX } from '../applicationStatus.ts';

/** The shares of the legible scale from which the details fit, and from which most of them are in view. */
const SHARE = { whole: 0.995, cramped: 0.72 };

/** Returns how the whole application is drawn. `hasFrames`: an empty Namespace must be drawn. */
export function useForm(
  { all, open, graph, wording, state: { reached } }: Shown,
  { room, scales }: Panel,
  hasFrames: boolean,
): DiagramForm {
  const isInWritingLesson = !useCan('growTall');
  const isInLesson = !use(PicturePlace).scrolls;
  const namespaces = all.namespaces.filter(({ name }) => open.has(name));
  const count = sumOf(namespaces.map(({ workloads }) => workloads.length));
  const isTooMany = count > WORKLOADS_MAX || graph.stacks.length > 2 * WORKLOADS_MAX;
  const isInDoubt = !isTooMany && room.height < Infinity && count > (isInLesson ? 1 : COLUMNS_MAX);
  const text = isInDoubt ? JSON.stringify(withoutPods({ ...all, namespaces })) : '';
  const share = useMemo(() => {
    const look = { ...wording, reached, savesHeight: isInWritingLesson };
    return text === '' ? 0 : wholeShare(JSON.parse(text) as Application, room, scales, look);
  }, [text, room, scales, wording, reached, isInWritingLesson]);
  const fits = share >= SHARE.whole;
  // The pane beside the editor has two columns, so a third card would be out of view.
  const least = SHARE[isInWritingLesson ? 'whole' : 'cramped'];
  const isMostlyOutside = isInDoubt && count === COLUMNS_MAX && share < least;
  // A task's focus must not close because Apply has saved a line.
  const hasFocus = useApplication((s) => s.focus !== '') && isInLesson;
  const isAllFolded = open.size === 0 && graph.stacks.length > 0 && !hasFrames;
  const isOverview = isTooMany || isAllFolded || isMostlyOutside || (count > COLUMNS_MAX && !fits);
  const form = isOverview ? 'overview' : isInDoubt && (!fits || hasFocus) ? 'cramped' : 'whole';
  // The calls that a request reveals must not change the form under its dot.
  const held = useHeld(
    form,
    useApplication((s) => s.holding),
  );
  return isTooMany || graph.stacks.length === 0 ? form : held;
}
