import type { Lecture, LectureStep } from '../../../../lessons/lecture/Lecture.ts';
import type { OutlineEntry } from '../../../../lessons/lecture/outline.ts';
import { setLeg, setServices, showTraffic } from '../../../base/stores/trafficTab.ts';
import { showView } from '../../../base/stores/viewStore.ts';
import { SCENES } from '../../../views/scenes/registry.ts';

const IN_APPLICATION = new Set(['application', 'objects', 'service']);
const IN_TRAFFIC = new Set(['requests', 'picks']);

/** Opens the view of the page that has the subject of a step's picture. */
export function showViewOf(step: LectureStep): void {
  const picture = 'view' in step ? step.view : '';
  const { view, leg } = step.kind === 'scene' ? SCENES[step.scene] : {};
  setLeg(leg);
  if (view === 'application' || IN_APPLICATION.has(picture)) showView('application');
  if (view === 'traffic' || IN_TRAFFIC.has(picture)) showTraffic('path');
  if (!('view' in step) || picture !== 'race') return;
  setServices(step.services);
  showTraffic('race');
}

/** Returns the name of a step's file, or else of the last one that its chapter has shown or applied. */
export function fileAt(
  { chapters }: Lecture,
  { chapter, index }: OutlineEntry,
): string | undefined {
  const names = chapters[chapter]!.steps.slice(0, index + 1).flatMap((step) =>
    'do' in step
      ? [...step.do.map(({ apply }) => apply), 'file' in step ? step.file : undefined]
      : [],
  );
  return names.findLast((name) => name !== undefined);
}
