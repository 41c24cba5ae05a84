import { isExperiment } from '../../../course/lessons/experiment/isExperiment.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';
import { refusal } from '../../../course/lessons/readDocument.ts';
import { documentsOf, findDocument, replaceDocument } from '../documents/documents.ts';
import { importDocument } from '../documents/importDocuments.ts';
import { contentOf, textDocument } from '../documents/kinds.ts';
import { loadDocuments } from '../documents/loadDocuments.ts';
import type { NewDocument } from '../documents/SavedDocument.ts';
import { plainTitle } from '../kit/plainTitle.ts';
import type { ExperimentEntry } from './ExperimentEntry.ts';
import { readExperimentEntry } from './ExperimentEntry.ts';
import { DRAFT_EXPERIMENT, OWN_PREFIX } from './experimentNames.ts';

const savedText = (id: string): string | undefined => contentOf(findDocument('experiment', id));

function documentOf({ experiment, source }: Omit<ExperimentEntry, 'name'>): NewDocument {
  const name = plainTitle(experiment.question);
  return textDocument({ kind: 'experiment', key: experiment.id, name }, source);
}

/** Saves an experiment from the editor. The user has chosen to replace a different one with its id. */
export function saveExperiment(entry: Omit<ExperimentEntry, 'name'>): void {
  replaceDocument(documentOf(entry));
}

/** Imports an experiment from a file or a link, and returns it as it is listed. */
export function addExperiment(source: string): Read<ExperimentEntry> {
  const read = readExperimentEntry(source);
  if ('problems' in read) return read;
  const listed = contentOf(importDocument(documentOf(read.value)))!;
  return listed === source ? read : readExperimentEntry(listed);
}

/** Reads the experiment inside a link, and saves it. */
export async function addLinked(source: string): Promise<Read<ExperimentEntry>> {
  await loadDocuments();
  return addExperiment(source);
}

/** Reads one of the user's experiments, or the latest draft. */
export async function loadOwn(name: string): Promise<Read<ExperimentEntry>> {
  await loadDocuments();
  const id = name.replace(OWN_PREFIX, '');
  const drafts = documentsOf('draft').flatMap((draft) => contentOf(draft) ?? []);
  const source = name === DRAFT_EXPERIMENT ? drafts.findLast(isExperiment) : savedText(id);
  return source === undefined ? refusal('ownExperiment', id, 0) : readExperimentEntry(source, name);
}
