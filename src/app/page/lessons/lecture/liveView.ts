import type { Lecture, LectureStep, PicturedStep } from '../../../../lessons/lecture/Lecture.ts';
import type { OutlineEntry } from '../../../../lessons/lecture/outline.ts';
import { fill } from '../../../../lessons/variables.ts';
import {
  openRules,
  setLeg,
  setServices,
  setTrafficTab,
  useTrafficTab,
} from '../../../base/stores/trafficTab.ts';
import {
  drawNamespace,
  openTab,
  select,
  setDetails,
  setLinkedShow,
  showView,
  unfoldSystem,
  useView,
} from '../../../base/stores/viewStore.ts';
import { SCENES } from '../../../views/scenes/registry.ts';
import { MATRIX, type ViewId } from '../../../base/stores/views.ts';
import { setAccessShown, useAccessShown } from '../../../base/stores/accessShown.ts';
import { findSelection, keyOfSelection } from '../../../base/stores/selectedKey.ts';
import { setAccessForm, useAccessForm } from '../../../panels/access/accessForm.ts';
import {
  setOpenedPod,
  setUnfolded,
  showApplicationTab,
  useApplication,
} from '../../../views/application/applicationStore.ts';
import { showMatrix, useReach } from '../../../views/application/reach/reachStore.ts';
import { drawJourney } from '../../../views/application/request/requestStore.ts';
import { openRollout } from '../../../views/application/rollout/rolloutStore.ts';
import { filledPicture } from './filledPicture.ts';
import type { Slide } from './Slide.ts';

const PAGE_VIEWS: Partial<Record<PicturedStep['view'], ViewId>> = {
  application: 'application',
  objects: 'application',
  service: 'application',
  requests: 'traffic',
  picks: 'traffic',
  path: 'traffic',
  rules: 'traffic',
  race: 'traffic',
  load: 'traffic',
};

function showInApplication(isMatrix: boolean, pod: string): void {
  showApplicationTab(isMatrix ? 'reach' : 'diagram');
  setOpenedPod(pod);
  setLinkedShow(pod || (isMatrix ? MATRIX : ''));
}

function showPicture(step: PicturedStep): void {
  const { view, inside, show, namespace = '', cell, access } = step;
  const pageView = PAGE_VIEWS[view] ?? 'cluster';
  showView(pageView);
  if (view === 'controlplane') openTab(view);
  if (view === 'race' || view === 'load') setTrafficTab(view);
  if (view === 'rules') openRules();
  if (pageView === 'traffic') return;
  if (step.select) select(findSelection(step.select));
  if (pageView === 'cluster') {
    if (step.details) setDetails(true);
    unfoldSystem(step.system ?? false);
    return drawNamespace(namespace);
  }
  showInApplication(show === 'matrix', inside ? keyOfSelection(findSelection(inside)) : '');
  if (namespace) setUnfolded(namespace, true);
  showMatrix(namespace, cell);
  setAccessShown(show === 'access');
  if (access) setAccessForm(access);
}

/** Opens the view of the page that has the subject of a step's picture. */
export function showViewOf(step: LectureStep, { vars }: Slide): void {
  const { view = 'cluster', leg } = step.kind === 'scene' ? SCENES[step.scene] : {};
  setLeg(leg);
  showInApplication(false, '');
  if ('do' in step) setServices(step.services);
  if ('view' in step) showPicture(filledPicture(step, vars));
  else showView(view);
  if (step.kind === 'scene' && step.scene === 'rollout' && step.select)
    openRollout(fill(step.select, vars), { isPinned: true });
}

/** Draws a slide's request in the live page. Call it after the seek, which removes requests. */
export function showRequestOf({ journey }: Slide): void {
  if (journey) drawJourney(journey, journey.stops.length - 1);
}

/** Returns a function that gives the user back what the page shows now. */
export function rememberView(): () => void {
  const { view, details, namespace, system } = useView.getState();
  const { tab, leg, services } = useTrafficTab.getState();
  const { pod, shows } = useApplication.getState();
  const [matrix, access] = [useReach.getState(), useAccessForm.getState()];
  const isAccessShown = useAccessShown.getState();
  return () => {
    showView(view);
    setDetails(details);
    drawNamespace(namespace);
    unfoldSystem(system);
    setTrafficTab(tab);
    setLeg(leg);
    setServices(services);
    showInApplication(shows === 'reach', pod);
    showMatrix(matrix.namespace, matrix.cell);
    setAccessForm(access);
    setAccessShown(isAccessShown);
  };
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
