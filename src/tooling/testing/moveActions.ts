// What the tests of moves combine into sequences.

/** Where a sequence begins, and what a link opens. An exam is a lesson with rules of its own. */
export const PLACES = [
  'playground',
  'course',
  'lesson',
  'exam',
  'article',
  'slides',
  'experiment',
] as const;

export type Place = (typeof PLACES)[number];

/** `lookup` opens the Background of a task, and `return` leads back. `failedDownload` is a link whose code does not arrive. */
export const ACTIONS = [
  ...PLACES,
  'lookup',
  'return',
  'back',
  'forward',
  'reload',
  'failedDownload',
] as const;

export type Action = (typeof ACTIONS)[number];

/** The number of actions in the longest sequence. */
export const LENGTH_MAX = 4;
