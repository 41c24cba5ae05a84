import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { valueAt } from '../../../../engine/api/apiextensions/valueAt.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { noteText } from '../../../../protocol/noteText.ts';
import type { TimeView } from '../../../../protocol/timeAnswer.ts';
import type { NoteField } from '../../../../protocol/timeNotes.ts';
import {
  CAPTION_EXAMPLES,
  COUNTEREXAMPLES,
} from '../../../../tooling/testing/time/captionExamples.ts';
import { CONTAINER_TRIALS } from '../../../../tooling/testing/time/containerTrials.ts';
import { CONTROLLER_TRIALS } from '../../../../tooling/testing/time/controllerTrials.ts';
import type { TimeExample } from '../../../../tooling/testing/time/TimeExample.ts';
import { TimeLab } from '../../../../tooling/testing/time/TimeLab.ts';
import type { ExamplePair } from '../../../../tooling/testing/time/ExamplePair.ts';
import { CAPTIONS } from './captionTexts.ts';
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

describe('the general sentence of a caption', () => {
  const textOf = (name: string): string => CAPTIONS[name as keyof typeof CAPTIONS].en;
  const captionIn = async (example: TimeExample) => (await viewOf(example)).explanation.caption.en;
  const fits = (text: string, shown: string): boolean =>
    text.split(/\{\{\w+\}\}/).every((part) => shown.includes(part));

  it.each(Object.entries(CAPTION_EXAMPLES))('follows the run: %s', async (name, example) => {
    expect(await captionIn(example)).toSatisfy((shown: string) => fits(textOf(name), shown));
  });

  it.each(Object.entries(COUNTEREXAMPLES))(
    'is left out if the run contradicts it: %s',
    async (name, example) => {
      const shown = await captionIn(example);
      expect(fits(textOf(name).split('**')[1]!, shown), shown).toBe(true);
      expect(shown).toMatch(/\*\*$/);
    },
  );

  it('has a run that bears it out', async () => {
    const tried = Object.values(TRIALS).flatMap(({ examples }) => examples);
    const shown: string[] = [];
    for (const example of [...tried, ...Object.values(CAPTION_EXAMPLES)])
      shown.push(await captionIn(example));
    const unseen = Object.keys(CAPTIONS).filter(
      (name) => !shown.some((each) => fits(textOf(name), each)),
    );
    // That one states no rule: it admits that none was found.
    expect(unseen.filter((name) => name !== 'unexplained')).toEqual([]);
  });
});
