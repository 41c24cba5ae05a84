import { formatInstants } from '../../../../course/lessons/lecture/timed/instants.ts';
import type { MomentSlide, RecordedRun, Recording, Take } from '../Recording.ts';
import { runOf } from '../Recording.ts';
import type { Reference, SlideEvidence } from './SlideEvidence.ts';

function actionAt(reference: Reference | undefined, { actions }: RecordedRun, moment: number) {
  return actions.findLast(({ at }) => at <= moment && formatInstants([{ at }]) === reference?.at);
}

/** Returns the evidence of a retaken slide. The teacher's choices stay as far as the new moment has their subjects. */
export function retakenEvidence(
  recording: Recording,
  before: MomentSlide,
  { run, moment }: Take,
): SlideEvidence {
  const { fields: proposed, callouts = [] } = moment.evidence ?? {};
  const chosen = before.evidence?.fields;
  const inBoth = (reference: Reference | undefined): Reference | undefined => {
    const old = actionAt(reference, runOf(recording, before), before.at);
    const present = actionAt(reference, run, moment.at);
    return old && present && old.script?.text === present.script?.text ? reference : undefined;
  };
  const hasNewOutput = before.kind === 'moment' && proposed?.output && !inBoth(proposed.output);
  const output = hasNewOutput ? proposed.output : inBoth(chosen?.output);
  const yaml = inBoth(chosen?.yaml);
  const offered = new Set(before.evidence?.callouts?.map(({ name }) => name));
  const hide = callouts
    .map(({ name }) => name)
    .filter(
      (name) =>
        chosen?.hide?.includes(name) || (!offered.has(name) && proposed?.hide?.includes(name)),
    );
  return {
    ...moment.evidence,
    callouts,
    fields: {
      ...(output && { output }),
      ...(yaml && { yaml }),
      ...(hide.length > 0 && { hide }),
      ...(chosen?.whole && 'focus' in moment.picture && { whole: true }),
    },
  };
}
