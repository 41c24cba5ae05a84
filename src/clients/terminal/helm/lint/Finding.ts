/** A message of `helm lint`. */
export interface Finding {
  readonly severity: 'INFO' | 'WARNING' | 'ERROR';
  readonly path: string;
  readonly text: string;
}

/** Returns a finding for each rule that has a text. A rule that holds gives '', false or nothing. */
export function findings(
  severity: Finding['severity'],
  path: string,
  ...texts: readonly (string | false | undefined)[]
): readonly Finding[] {
  return texts.flatMap((text) => (text ? { severity, path, text } : []));
}
