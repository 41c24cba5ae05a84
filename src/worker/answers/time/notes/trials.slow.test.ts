import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { valueAt } from '../../../../engine/api/apiextensions/valueAt.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { noteText } from '../../../../protocol/noteText.ts';
import type { TimeView } from '../../../../protocol/timeAnswer.ts';
import type { NoteField } from '../../../../protocol/timeNotes.ts';
import { CONTAINER_TRIALS } from '../../../../testing/time/containerTrials.ts';
import { CONTROLLER_TRIALS } from '../../../../testing/time/controllerTrials.ts';
import type { TimeExample } from '../../../../testing/time/TimeExample.ts';
import { TimeLab } from '../../../../testing/time/TimeLab.ts';
import type { ExamplePair } from '../../../../testing/time/ExamplePair.ts';
import type { NoteKind } from './noteTexts.ts';

const TRIALS: Readonly<Record<NoteKind, ExamplePair>> = {
  ...CONTAINER_TRIALS,
  ...CONTROLLER_TRIALS,
};

const views = new Map<string, Required<TimeView>>();

async function viewOf(example: TimeExample): Promise<Required<TimeView>> {
  const key = JSON.stringify(example);
  if (!views.has(key)) {
    const lab = await TimeLab.after({ ...example, steps: [] });
    const since = lab.driver.run.cluster.sim.now;
    await lab.take(...example.steps);
    views.set(key, lab.view({ since }));
  }
  return views.get(key)!;
}

/** Returns what an example writes at a field's place, or else whether it has the field's text. */
function written(example: TimeExample, { object, path, text }: NoteField): unknown {
  if (!path) return JSON.stringify(example).includes(text);
  const applied = [...example.setup, ...example.steps]
    .flatMap((step) => ('apply' in step ? [...parseAllDocuments(step.apply)] : []))
    .map((document) => document.toJS() as KubeObject)
    .find(({ kind, metadata }) => `${kind}/default/${metadata?.name}` === object);
  return valueAt(applied, path.join('.'));
}

describe('changing the setting behind a note changes the wait or the failure', () => {
  it.each(Object.entries(TRIALS))('%s', async (kind, { examples, measure, change }) => {
    const first = await viewOf(examples[0]);
    const second = await viewOf(examples[1]);
    const { notes } = first.explanation;
    expect(notes.map((each) => each.kind)).toContain(kind);
    const note = notes.find((each) => each.kind === kind)!;

    const rise = measure(second.recording) - measure(first.recording);
    expect(change === 'rises' ? rise : -rise).toBeGreaterThanOrEqual(1);
    const settings = examples.map((example) =>
      note.field ? written(example, note.field) : example,
    );
    expect(settings[0]).toBeDefined();
    expect(settings[0]).not.toEqual(settings[1]);

    expect(notes.length).toBeLessThanOrEqual(4);
    expect(JSON.stringify(first.explanation)).not.toMatch(
      /undefined|NaN|null|Infinity|\{\{|\[.\/.\]/,
    );
    expect(noteText(note, 'ko').lead).toMatch(/니다\.$/);
  });
});
