import { create } from 'zustand';
import { isOpen, useOpenItem } from '../item/itemStore.ts';
import { useCausesHidden, useProject } from './lessonStore.ts';
import { usePuzzle } from './puzzleStore.ts';
import { useReal } from './realStore.ts';

/** What the page may do or show. The values are those of the user's own simulated cluster. */
const USUAL = {
  change: true, // Write objects, type commands, break and mend.
  request: true, // Send requests and load to Pods.
  seeInside: true, // What the API does not show: processes, packets, decisions and the past.
  seeCauses: true, // Why something fails, and not only that it does.
  seeSymptoms: true, // In which way a component of the cluster fails.
  seeMarks: true, // The marks of the strip of what users get, which would answer a prediction.
  seeTraffic: true, // The Traffic view.

  draft: true, // Draw what Apply would do.
  advise: true, // Say more about a file than its syntax errors and unknown fields.
  repair: true, // Explain errors, offer repairs, and name vi's keys.
  suggestValues: true, // Complete values from the cluster and from other files.
  suggestSkeletons: true, // Complete whole objects, also of kinds that are new to the learner.
  suggestActions: true, // Invite the user to add something, or to break a component.
  suggestFixes: true, // Offer the changes that would let a Pod be scheduled.
  suggestRemedies: true, // Give each problem the button that fixes it or looks into it.
  addExample: true, // Add the example of the Traffic view unasked.

  ownFiles: true, // Treat the editor's files as the user's: store, rename and check them.
  ownCluster: true, // Treat the cluster as the user's: it stays the same one, and they made its past.
  trustFiles: true, // Take a URL in a file as one that the user has asked to download.
  recordWork: true, // Count a change as the user's work.
  saveWork: true, // Manage files, use the trash, and save slides and experiments.

  switchViews: true, // Lead to another view. The user needs tabs to come back.
  switchJobs: true, // Rearrange the page for what the user begins, such as typing.
  guide: false, // Tell every step of a story, and follow each action with the picture.
};

export type Permission = keyof typeof USUAL;

/** What each situation changes. If several apply, a later row overrides an earlier one. */
const SITUATIONS = {
  embed: { draft: false, saveWork: false, switchViews: false, switchJobs: false },
  lesson: {
    draft: false,
    suggestActions: false,
    suggestFixes: false,
    addExample: false,
    ownFiles: false,
    ownCluster: false,
    trustFiles: false,
    switchJobs: false,
    guide: true,
  },
  writingLesson: { draft: true, suggestSkeletons: false },
  openQuestion: { seeMarks: false, draft: false, advise: false, suggestValues: false },
  exam: { draft: false, repair: false, suggestValues: false },
  puzzle: { addExample: false },
  hiddenCauses: { seeCauses: false, draft: false, advise: false, suggestValues: false },
  hiddenCausesInLesson: { seeSymptoms: false },
  hiddenRemedies: { suggestRemedies: false },
  hiddenTraffic: { seeTraffic: false },
  slides: { draft: false, suggestFixes: false, trustFiles: false, recordWork: false },
  liveDemo: { draft: false, trustFiles: false },
  realCluster: { change: false, request: false, seeInside: false, draft: false, addExample: false },
} satisfies Record<string, Partial<typeof USUAL>>;

type Situations = Partial<Record<keyof typeof SITUATIONS, boolean>>;

const ROWS = Object.entries(SITUATIONS) as [keyof Situations, Partial<typeof USUAL>][];

/** Returns the situations that follow from other stores. */
const followed = (): Situations => ({
  lesson: isOpen('lesson'),
  slides: isOpen('lectureOnScreen'),
  liveDemo: isOpen('liveUse'),
  writingLesson: useProject.getState() !== '',
  exam: isOpen('exam'),
  puzzle: usePuzzle.getState()?.state === 'open',
  realCluster: useReal.getState() !== undefined,
});

const useSituations = create(followed);

/** Records that other situations begin or end. */
export function setSituations(situations: Situations): void {
  useSituations.setState(situations);
}

for (const store of [useOpenItem, useProject, usePuzzle, useReal])
  store.subscribe(() => setSituations(followed()));

function allows(permission: Permission, situations: Situations, hiddenCauses: boolean): boolean {
  const hiddenCausesInLesson = hiddenCauses && situations.lesson;
  const all = { ...situations, hiddenCauses, hiddenCausesInLesson };
  const [, row = USUAL] = ROWS.findLast(([name, row]) => all[name] && permission in row) ?? [];
  return row[permission]!;
}

/** Returns whether the page has a permission now. Components must use `useCan`, unless the answer is fixed once the page has loaded. */
export function can(permission: Permission): boolean {
  return allows(permission, useSituations.getState(), useCausesHidden.getState());
}

/** Returns the same to a component. */
export function useCan(permission: Permission): boolean {
  const hiddenCauses = useCausesHidden();
  return useSituations((situations) => allows(permission, situations, hiddenCauses));
}

/** Calls back when a permission is given or taken away. Returns a function that unsubscribes. */
export function onPermission(permission: Permission, listener: () => void): () => void {
  let had = can(permission);
  const check = (): void => {
    if (had === can(permission)) return;
    had = !had;
    listener();
  };
  const stops = [useSituations.subscribe(check), useCausesHidden.subscribe(check)];
  return () => stops.forEach((stop) => stop());
}
