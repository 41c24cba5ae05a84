import { fieldPlace } from '../../kubectl/apply/fieldPlace.ts';
import type { Finding, Problem } from '../../../protocol/problems.ts';
import { plainProblem } from '../../../worker/answers/diagnosis/wording.ts';
import type { ManifestFile } from './readManifests.ts';

/** A problem with the place of its field. Both are null if no file has its object. */
export interface PlacedProblem extends Problem {
  readonly file: string | null;
  readonly line: number | null;
  /** The command that reveals it on a real cluster. */
  readonly symptom?: string | undefined;
  /** `FILE:LINE` of other fields that may be the wrong ones instead. */
  readonly related?: readonly string[];
  /** The add-on that would end it. */
  readonly addon?: string;
}

/** Finds each problem's field in the last file that has its object. */
export function placeProblems(
  findings: readonly Finding[],
  files: readonly ManifestFile[],
  namespace: string,
): readonly PlacedProblem[] {
  const placed: PlacedProblem[] = findings.map((f) => ({
    ...plainProblem(f),
    file: null,
    line: null,
    symptom: f.symptom,
    ...(f.remedy.do === 'install' && { addon: f.remedy.addon }),
  }));
  const related = findings.map(() => new Set<string>());
  for (const { name, text } of files) {
    for (const [i, { object, field, counterparts = [] }] of findings.entries()) {
      const place = fieldPlace(text, object, field, namespace);
      if (place) placed[i] = { ...placed[i]!, file: name, line: place.line };
      for (const other of counterparts) {
        const line = fieldPlace(text, other.object, other.field, namespace)?.line;
        if (line && line !== place?.line) related[i]!.add(`${name}:${line}`);
      }
    }
  }
  return placed.map((problem, i) =>
    related[i]!.size > 0 ? { ...problem, related: [...related[i]!] } : problem,
  );
}
