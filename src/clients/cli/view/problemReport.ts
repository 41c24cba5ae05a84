import type { Problem } from '../../../protocol/problems.ts';
import { plainProblem } from '../../../worker/answers/diagnosis/wording.ts';
import { realProblems } from '../../../worker/real/realProblems.ts';
import type { ViewedCluster } from './ViewedCluster.ts';

/** The result of `--problems -o json`. A problem has the fields of `kubarium run`, which knows its file. */
export interface ProblemReport {
  readonly ok: boolean;
  readonly problems: readonly (Problem & { readonly file: null; readonly line: null })[];
  readonly unreadable: readonly string[];
}

export function problemReport({ source, status }: ViewedCluster): ProblemReport {
  const problems = realProblems(source).map((finding) => ({
    ...plainProblem(finding),
    file: null,
    line: null,
  }));
  return { ok: problems.length === 0, problems, unreadable: status.unreadable };
}

/** Formats a report for people. */
export function problemText({ problems, unreadable }: ProblemReport, namespace: string): string {
  const place = namespace === '' ? 'in any Namespace' : `in the Namespace ${namespace}`;
  return [
    ...problems.map(({ object, sentence, id }) => `${object}: ${sentence} [${id}]`),
    problems.length === 0 ? `No problems found ${place}.` : `Problems: ${problems.length}.`,
    ...(unreadable.length > 0
      ? [`Not readable, and known only from what other objects report: ${unreadable.join(', ')}.`]
      : []),
  ].join('\n');
}
