/** Returns whether a file is meant as a lecture, and not as a lesson. */
export function isLecture(text: string): boolean {
  const isMisspelt =
    !/^\uFEFF?(?:tasks?|lessons?|start):/m.test(text) && /^ +(?:- )?steps:/m.test(text);
  return /^\uFEFF?chapters?:/m.test(text) || isMisspelt;
}
