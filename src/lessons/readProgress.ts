import * as v from 'valibot';
import type { ProgressFile } from './Progress.ts';
import { PROGRESS_FILE, PROGRESS_FORMAT } from './Progress.ts';
import type { Read } from './readDocument.ts';
import { readDocument, refusal, validate, withHints } from './readDocument.ts';

/** Reads a progress file. */
export function readProgress(text: string): Read<ProgressFile> {
  const doc = readDocument(text);
  if ('problems' in doc) return withHints<never>(text, doc);
  const isProgress = v.is(v.object({ format: v.literal(PROGRESS_FORMAT) }), doc.value.data);
  return withHints(
    text,
    isProgress ? validate(PROGRESS_FILE, doc.value) : refusal('progress', PROGRESS_FORMAT, 0),
  );
}
