/** Begins the names of the user's experiments, so that they replace no built-in one. */
export const OWN_PREFIX = 'own:';

/** The name of the experiment in the editor. */
export const DRAFT_EXPERIMENT = 'draft';

/** The section of the Lessons page that lists the user's experiments. */
export const OWN_SECTION = 'my-experiments';

/** Followed by a name, it is the section that opens a copy of that experiment in the editor. */
export const COPY_SECTION = 'copy:';

/** Returns whether a name is the URL of an experiment's file. */
export const isFileUrl = (name: string): boolean => /\.ya?ml$/.test(name);

/** Returns whether a name is that of a course's own experiment: `COURSE/ID`. */
export function isCourseExperiment(name: string): boolean {
  return /^[^/]+\/[^/]+$/.test(name) && !isFileUrl(name);
}

/** Returns whether a course can list an experiment under this name, so that it counts in the progress. */
export function canBeInCourse(name: string): boolean {
  return !isPrivateExperiment(name) && !isFileUrl(name);
}

/** Returns whether an experiment exists only in this browser, so that a link must contain it. */
export function isPrivateExperiment(name: string): boolean {
  return name.startsWith(OWN_PREFIX) || name === DRAFT_EXPERIMENT;
}
