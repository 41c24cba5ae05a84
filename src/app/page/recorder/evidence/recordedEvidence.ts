import * as v from 'valibot';
import type { EvidenceFields } from '../../../../course/lessons/lecture/evidence.ts';
import { evidence as FIELDS } from '../../../../course/lessons/lecture/evidence.ts';
import { formatInstants } from '../../../../course/lessons/lecture/timed/instants.ts';
import type { Evidence, Source } from '../../lectures/evidence/Evidence.ts';
import { findEvidence } from '../../lectures/evidence/findEvidence.ts';
import { commandOf } from '../../lectures/evidence/outputRows.ts';
import type { RecordedAction } from '../Recording.ts';
import type { Reference, SlideEvidence } from './SlideEvidence.ts';

/** Returns the actions of a run that a slide at a moment can refer to. */
export function sourcesUntil(
  actions: readonly RecordedAction[],
  moment: number,
): readonly Source[] {
  return actions
    .filter(({ at }) => at <= moment)
    .map(({ script, at, output = '', edits = [], fields }) => ({
      script,
      at,
      output,
      edits,
      hasFailed: fields['mayFail'] === true,
    }));
}

/** Refers to an action by its time, which does not depend on the step that it is written in. */
export function referenceTo(source: Source, all: readonly Source[]): Reference {
  const isShared = all.some((other) => other !== source && other.at === source.at);
  const of = isShared && commandOf(source);
  return { at: formatInstants([{ at: source.at! }]), ...(of && { of }) };
}

/** Reads a slide's fields as the player will. */
export function readFields(evidence: SlideEvidence | undefined): EvidenceFields {
  const read = v.safeParse(v.object(FIELDS), evidence?.fields);
  return read.success ? read.output : {};
}

/** Returns the cards of a recorded slide without a replay, for its preview. */
export function recordedEvidence(
  {
    at,
    evidence,
    picture,
  }: {
    readonly at: number;
    readonly picture?: object | undefined;
    readonly evidence?: SlideEvidence | undefined;
  },
  actions: readonly RecordedAction[],
): readonly Evidence[] {
  return findEvidence({ ...picture, ...readFields(evidence) }, sourcesUntil(actions, at)).map(
    ({ card }) => card,
  );
}
