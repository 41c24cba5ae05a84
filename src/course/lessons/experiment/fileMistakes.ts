import { fillKnown } from '../variables.ts';
import { controlVariables, settingText } from './choices.ts';
import type { Experiment } from './Experiment.ts';
import type { Mistake } from './Mistake.ts';
import { writtenSteps } from './referenceMistakes.ts';
import { filledFiles } from './variantFiles.ts';
import { documentsIn, findFields, objectName } from './writtenField.ts';

/** Finds syntax errors in the files that are applied. Other files need not be YAML. */
export function* syntaxMistakes(experiment: Experiment): Generator<Mistake> {
  const applied = new Set(
    writtenSteps(experiment).map(({ step }) => 'apply' in step && step.apply),
  );
  for (const control of experiment.controls)
    if (control.sets === 'file' && applied.has(control.file))
      for (const value of control.values) applied.add(settingText(value));
  const vars = controlVariables(experiment, {});
  for (const [name, text] of Object.entries(experiment.files))
    for (const { mistake } of applied.has(name) ? documentsIn(fillKnown(text, vars)) : []) {
      // The message counts the lines of the manifest, and not those of the experiment.
      const reason = mistake?.message.replace(/^.*?yaml: (?:line \d+: )?/, '') ?? '';
      if (mistake) yield [['files', name], 'yaml', reason, mistake.line];
    }
}

/** Finds paths that match no field, or several. With a choice of files, one of them is enough. */
export function* pathMistakes(experiment: Experiment): Generator<Mistake> {
  const alternatives = experiment.controls
    .filter(({ sets }) => sets === 'file')
    .flatMap(({ id, values }) => values.map(({ name }) => ({ [id]: name })));
  const versions = [{}, ...alternatives].map((choices) => filledFiles(experiment, choices));
  for (const [index, control] of experiment.controls.entries()) {
    if (!('path' in control) || !control.path) continue;
    const path = ['controls', index, 'path'];
    const found = versions.map((files) => findFields(files, control));
    const several = control.sets !== 'file' && found.find((fields) => fields.length > 1);
    const where = [control.file, 'object' in control && control.object, control.path];
    if (control.file && !Object.hasOwn(versions[0]!, control.file))
      yield [['controls', index, 'file'], 'noFile', control.file];
    else if (found.flat().length === 0) yield [path, 'noField', where.filter(Boolean).join(', ')];
    else if (several)
      yield [
        path,
        'manyFields',
        several.map(({ doc, file }) => `${objectName(doc)} (${file})`).join(', '),
      ];
    else if (control.sets === 'key' && found.flat().some(({ entry }) => !entry.key))
      yield [path, 'invalid', control.path];
  }
}
