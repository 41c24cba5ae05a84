import type { Lecture, LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { drawJourney } from '../../views/application/request/requestStore.ts';
import type { Slide } from './Slide.ts';
import { navigate } from '../../base/screen/navigate.ts';
import { currentScreen } from '../../base/screen/currentScreen.ts';
import { FIRST_SCREEN, pickFields, viewFields } from '../../base/screen/screenFields.ts';
import type { Screen } from '../../base/screen/Screen.ts';
import { director } from '../../base/stores/Director.ts';
import { NARROW } from '../../base/kit/useMedia.ts';
import { openTab, select } from '../../base/stores/viewStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { templateText } from '../../base/stores/templateText.ts';
import type { Variables } from '../../../course/lessons/variables.ts';
import type { FinishedRun } from '../experiments/ExperimentProps.ts';
import { readOwnScreen } from '../lessons/ownScreen.ts';
import { screenOfPicture } from '../pictures/pictureTable.ts';

/** Returns the screen of the page that has the subject of a step's picture, or of its experiment's run. */
export async function screenOfStep(
  step: LectureStep,
  vars: Variables,
  run?: FinishedRun,
): Promise<Partial<Screen>> {
  const first = pickFields(FIRST_SCREEN, ['view', 'tab', 'leg', 'show', 'rollout']);
  const picture = 'do' in step ? step : run?.picture;
  if (!picture) return first;
  // The slide has shown the scene, so only its subject stays. Live use has the terminal anyway.
  const { scene: _, about, panel, ...screen } = await screenOfPicture(picture, vars);
  return {
    ...first,
    services: 0,
    ...screen,
    ...(run && { since: run.since }),
    ...(about && { select: about }),
    ...(panel && panel !== 'terminal' && { panel }),
  };
}

/** Prepares the page for live use, with the terminal open where that hides nothing. */
export function showLiveScreen(screen: Partial<Screen>, isRead: boolean): void {
  // After a reload, the selection of the visitor's own cluster may have been restored.
  select('');
  if (!screen.panel && !isRead && !window.matchMedia(NARROW).matches) openTab('terminal');
  navigate(screen);
}

/** Draws a slide's request in the live page. Call it after the seek, which removes requests. */
export function showRequestOf({ journey, isBefore }: Slide): void {
  if (journey && !isBefore) drawJourney(journey, journey.stops.length - 1);
}

/** Returns a function that gives the user back what the page shows now. */
export function rememberView(): () => void {
  const screen = { ...viewFields(currentScreen()), ...readOwnScreen() };
  return () => navigate(screen);
}

/** Pauses a live demo and closes what would show on a slide. Returns the function that continues it. */
export function suspendDemo(): () => void {
  const screen = currentScreen();
  const { playing } = usePlayback.getState();
  director.pause();
  navigate({ select: '', why: '', namespace: '' });
  return () => {
    navigate({
      ...viewFields(screen),
      ...pickFields(screen, ['select', 'panel', 'enlarged', 'why']),
    });
    if (playing) director.play();
  };
}

/** Returns the name of a step's file, or else of the last one that its chapter has shown or applied. */
function fileAt({ chapters }: Lecture, { chapter, index }: OutlineEntry): string | undefined {
  const names = chapters[chapter]!.steps.slice(0, index + 1).flatMap((step) =>
    'do' in step
      ? [...step.do.map(({ apply }) => apply), 'file' in step ? step.file : undefined]
      : [],
  );
  return names.findLast((name) => name !== undefined);
}

/** Reads that file, or the one of an experiment's run. */
export async function readLiveFile(lecture: Lecture, entry: OutlineEntry, run?: FinishedRun) {
  if (run) return { name: /^(.+)\.yaml$/.exec(run.file.name)?.[1], text: run.file.text };
  const name = fileAt(lecture, entry);
  if (!name) return {};
  const { files } = lecture;
  return { name, text: Object.hasOwn(files, name) ? files[name] : await templateText(name) };
}

/** How live use begins. */
export interface LiveUse {
  readonly paused?: boolean;
  /** The slide stays on screen. Otherwise, the page takes its place. */
  readonly onSlide?: boolean;
  /** Returns whether the cluster goes back to before the step. */
  readonly startsBefore?: (slide: Slide) => boolean;
  /** Is not called when an earlier demo goes on. */
  readonly onReady?: (slide: Slide) => Promise<void>;
}
