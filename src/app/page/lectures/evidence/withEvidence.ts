import type { EvidenceFields } from '../../../../course/lessons/lecture/evidence.ts';
import type {
  ActionResult,
  ObjectCall,
} from '../../../../course/lessons/lecture/timed/ObjectCall.ts';
import { fill } from '../../../../course/lessons/variables.ts';
import type { Slide } from '../Slide.ts';
import { editsOf } from './editsOf.ts';
import type { Edit, Source } from './Evidence.ts';
import { checkEvidence, findEvidence, type Subject } from './findEvidence.ts';

/** An action of a replay, with the id of its step and the time that the file gives for it. */
export interface Performed extends Pick<Source, 'line'> {
  readonly step: string;
  readonly at?: number;
  readonly result: ActionResult;
}

function sourcesOf(performed: readonly Performed[]): readonly Source[] {
  let last: ObjectCall | undefined;
  return performed.map(({ at, line, result: { script, output, ok, calls } }) => {
    const previous = last;
    last = calls.at(-1) ?? last;
    let edits: readonly Edit[] | undefined;
    return {
      script,
      line,
      at,
      output,
      hasFailed: ok === false,
      // Most slides need the YAML of no action, or of only a few.
      get edits() {
        return (edits ??= editsOf(calls, previous));
      },
    };
  });
}

/** Gives the slides of a step the output and the YAML that it refers to. */
export function withEvidence(
  step: EvidenceFields & Subject & { readonly id: string; readonly at?: number | undefined },
  slides: readonly Slide[],
  performed: readonly Performed[],
): readonly Slide[] {
  const filled = (reference: EvidenceFields['output']) =>
    reference?.of ? { ...reference, of: fill(reference.of, slides[0]!.vars) } : reference;
  const fields = { ...step, output: filled(step.output), yaml: filled(step.yaml) };
  const sources = sourcesOf(performed);
  const isWritten = step.at === undefined;
  // Another version may print fewer lines than were recorded, which is no mistake of the author.
  if (isWritten) checkEvidence(fields, sources);
  const found = findEvidence(fields, sources);
  return slides.map((slide, i) => {
    const isEarly = isWritten && i < slides.length - 1 && !slide.scene;
    const evidence = found.map(({ card, source }) => {
      const isOwn = performed[sources.indexOf(source)]!.step === step.id;
      return { ...card, isPending: card.is === 'output' && isEarly && isOwn };
    });
    return { ...slide, evidence };
  });
}
