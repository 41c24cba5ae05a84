import * as v from 'valibot';
import type { ProgressFile } from './Progress.ts';
import { PROGRESS_FILE, PROGRESS_FORMAT, withSplitTasks } from './Progress.ts';
import type { Read } from './readDocument.ts';
import { readDocument, refusal, validate, withHints } from './readDocument.ts';

/** Reads a progress file. */
export function readProgress(text: string): Read<ProgressFile> {
  const doc = readDocument(text);
  if ('problems' in doc) {
    // The YAML parser reads it because it knows the lines, but its messages do not suit JSON.
    const problems = doc.problems.map((one) =>
      one.code === 'yaml' ? { ...one, code: 'progressDamaged' } : one,
    );
    return withHints<never>(text, { problems: problems.slice(0, 1) });
  }
  const marked = v.safeParse(v.looseObject({ format: v.literal(PROGRESS_FORMAT) }), doc.value.data);
  if (!marked.success) return withHints(text, refusal('progress', PROGRESS_FORMAT, 0));
  const { format: _, ...data } = marked.output;
  const read = withHints(text, validate(PROGRESS_FILE, { ...doc.value, data }));
  return 'value' in read ? { value: withSplitTasks(read.value) } : read;
}
