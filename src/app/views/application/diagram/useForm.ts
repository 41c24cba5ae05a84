import { use, useMemo } from 'react';
import type { Application } from '../../../../protocol/application.ts';
import { PicturePlace } from '../../../base/draw/useFit.ts';
import { useHeld } from '../../../base/kit/useHeld.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { fitsWhole, withoutPods } from './fitsWhole.ts';
import { COLUMNS_MAX } from './layout/frames.ts';
import type { Panel } from './states.ts';
import type { Shown } from './useShown.ts';
import { WORKLOADS_MAX } from '../applicationStatus.ts';

/**
 * Returns how the whole application is drawn: in detail, or as the overview. A `cramped` one is drawn in detail
 * too, but a lesson's pane cannot hold all of it. `hasFrames`: an empty Namespace must be drawn.
 */
export function useForm(
  { all, open, graph, wording, state: { reached } }: Shown,
  { room, scales }: Panel,
  hasFrames: boolean,
) {
  const savesHeight = !useCan('growTall');
  const isInLesson = !use(PicturePlace).scrolls;
  const namespaces = all.namespaces.filter(({ name }) => open.has(name));
  const count = namespaces.reduce((sum, { workloads }) => sum + workloads.length, 0);
  const isLarge = count > WORKLOADS_MAX || graph.stacks.length > 2 * WORKLOADS_MAX;
  const isInDoubt = !isLarge && room.height < Infinity && count > (isInLesson ? 1 : COLUMNS_MAX);
  const text = isInDoubt ? JSON.stringify(withoutPods({ ...all, namespaces })) : '';
  const fits = useMemo(
    () =>
      text !== '' &&
      fitsWhole(JSON.parse(text) as Application, room, scales, {
        ...wording,
        reached,
        savesHeight,
      }),
    [text, room, scales, wording, reached, savesHeight],
  );
  const isAllFolded = open.size === 0 && graph.stacks.length > 0 && !hasFrames;
  const isOverview = isLarge || isAllFolded || (count > COLUMNS_MAX && !fits);
  const form = isOverview ? 'overview' : isInDoubt && !fits ? 'cramped' : 'whole';
  // The calls that a request reveals must not change the form under its dot.
  const held = useHeld(
    form,
    useApplication((s) => s.holding),
  );
  return isLarge || graph.stacks.length === 0 ? form : held;
}
