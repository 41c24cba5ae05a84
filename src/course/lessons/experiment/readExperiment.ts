import type { Located, Read } from '../readDocument.ts';
import {
  FILE_MAX,
  normalized,
  readDocument,
  refusal,
  validate,
  withHints,
} from '../readDocument.ts';
import { controlMistakes } from './controlMistakes.ts';
import type { Experiment } from './Experiment.ts';
import { EXPERIMENT } from './Experiment.ts';
import { pathMistakes, syntaxMistakes } from './fileMistakes.ts';
import { pictureMistakes } from './pictureMistakes.ts';
import { referenceMistakes } from './referenceMistakes.ts';

/** Each one assumes that those before it found nothing. */
const FINDERS = [controlMistakes, pictureMistakes, referenceMistakes, syntaxMistakes, pathMistakes];

const MISTAKES_MAX = 50;

function experimentOf(doc: Located): Read<Experiment> {
  const read = validate(EXPERIMENT, doc);
  if ('problems' in read) return read;
  for (const find of FINDERS) {
    const problems = [...find(read.value)]
      .slice(0, MISTAKES_MAX)
      .map(([path, code, detail = '', below = 0]) => ({
        line: doc.lineOf(path) + below,
        code,
        detail,
      }));
    if (problems.length > 0) return { problems: problems.sort((a, b) => a.line - b.line) };
  }
  return read;
}

/** Reads an experiment from YAML. */
export function readExperiment(source: string): Read<Experiment> {
  if (source.length > FILE_MAX) return refusal('tooLarge');
  const text = normalized(source);
  const doc = readDocument(text);
  return withHints(text, 'problems' in doc ? doc : experimentOf(doc.value));
}
