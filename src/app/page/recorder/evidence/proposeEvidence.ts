import { LINES_MAX } from '../../../../course/lessons/lecture/evidence.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { calloutName, isOmitted } from '../../../views/application/still/hiddenCallouts.ts';
import { changedLines, writtenObjects } from '../../lectures/evidence/changedLines.ts';
import type { Source } from '../../lectures/evidence/Evidence.ts';
import { isAdvice } from '../../lectures/evidence/outputRows.ts';
import { tellingLines } from '../../lectures/evidence/yamlRows.ts';
import { HTTP_CLIENT } from '../proposal/suitablePicture.ts';
import type { RecordedAction } from '../Recording.ts';
import { referenceTo, sourcesUntil } from './recordedEvidence.ts';
import type { SlideEvidence } from './SlideEvidence.ts';
import { traitsOf } from '../../pictures/pictureTable.ts';

/** A line with which kubectl only confirms a change, or reports its progress. The picture shows that better. */
const CONFIRMATION =
  /^(?:[a-z][\w.-]*(?:\/\S+| "[^"]+") [a-z(][\w ()-]*|(?:Warning:|Flag --\S+|Waiting for|evicting pod) .*|)$/;
/** A command that may print a credential. It is never put on a slide unasked. */
const CONFIDENTIAL = /\bsecrets?\b|\btoken\b|--raw\b/i;

function isThePoint({ script, output, hasFailed }: Source, picture: Moment['picture']): boolean {
  if (!script || output.trim() === '') return false;
  // The route of a request needs the whole slide, and shows the response's status or the error.
  if (picture['stop'] && HTTP_CLIENT.test(script.text)) return false;
  // The nodes need the whole slide, and show what a drain reports.
  const { drawsOnlyWorkers, drawsHops } = traitsOf(picture);
  if (
    drawsOnlyWorkers &&
    drawsHops &&
    /\sdrain\s/.test(script.text) &&
    !/cannot delete/.test(output)
  )
    return false;
  if (script.is !== 'line') return hasFailed;
  // A command can fail after it has printed a credential, so only a plain refusal is safe.
  if (CONFIDENTIAL.test(script.text) && !script.text.includes('can-i'))
    return /^Error from server.*$/.test(output.trim());
  return (
    hasFailed || !output.split('\n').every((line) => CONFIRMATION.test(line) || isAdvice(line))
  );
}

/** The fields that decide how a Job runs. No picture draws them. */
const UNDRAWN =
  /^\s*(?:backoffLimit|parallelism|completions|activeDeadlineSeconds|concurrencyPolicy):/;

/** Objects that no picture draws with their settings. */
const UNDRAWN_KIND =
  /^(?:LimitRange|Role|ClusterRole|StorageClass|PersistentVolume|PriorityClass|CustomResourceDefinition) /;

function undrawnLines(source: Source, all: readonly Source[]): number[] {
  const lines = changedLines(source, all);
  const objects = writtenObjects(source);
  if (objects.length > 0 && objects.every((one) => UNDRAWN_KIND.test(one)))
    return [...tellingLines(lines)];
  const numbers = lines.flatMap(({ text }, i) => (UNDRAWN.test(text) ? i + 1 : []));
  return numbers.slice(0, LINES_MAX);
}

interface Moment {
  readonly actions: readonly RecordedAction[];
  readonly at: number;
  /** The time of the run's previous slide, or 0. */
  readonly after: number;
  readonly picture: Readonly<Record<string, unknown>>;
  /** The problems that the page shows. */
  readonly problems: readonly Finding[];
  /** The names of those that are left over from an earlier subject. */
  readonly stale?: readonly string[] | undefined;
  /** The keys that the picture's `focus` keeps. */
  readonly inFocus: ReadonlySet<string>;
}

/** Returns the evidence of a new slide: the output of the last action, if it was run for its output or has failed. */
export function proposeEvidence({
  actions,
  at,
  after,
  picture,
  problems,
  stale = [],
  inFocus,
}: Moment): SlideEvidence {
  const sources = sourcesUntil(actions, at);
  const action = actions[sources.length - 1];
  const last = sources.at(-1);
  const isNew = last && last.at! > after && !action!.writesSecret;
  const { drawsProblems, opensPod, suits } = traitsOf(picture);
  const drawsObjects = !picture['show'] || opensPod || suits?.kinds;
  const lines = isNew && drawsObjects ? undrawnLines(last, sources) : [];
  const named = new Map(problems.map((problem) => [calloutName(problem), problem]));
  const callouts = [...named].map(([name, problem]) => ({
    name,
    says: problem.says,
    ...(isOmitted(problem, inFocus) && { isOmitted: true }),
  }));
  return {
    ...(named.size > 0 && { problems: [...named.keys()] }),
    fields: {
      ...(drawsProblems && stale.length > 0 && { hide: [...stale] }),
      ...(isNew && isThePoint(last, picture) && { output: referenceTo(last, sources) }),
      ...(isNew && lines.length > 0 && { yaml: { ...referenceTo(last, sources), lines } }),
    },
    callouts: drawsProblems ? callouts : [],
  };
}
