/** Returns whether a file is meant as an experiment, even if it is unfinished or has a misspelled key. */
export function isExperiment(text: string): boolean {
  const hasKey = /^\uFEFF?(?:question|controls):/m.test(text);
  return hasKey && !/^\uFEFF?(?:tasks|chapters|lessons):/m.test(text);
}
