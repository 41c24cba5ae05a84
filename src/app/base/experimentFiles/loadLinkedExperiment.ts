import { builtInSource } from '../../../course/lessons/experiment/builtInExperiments.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';
import { refusal } from '../../../course/lessons/readDocument.ts';
import type { Address } from '../link/address.ts';
import { fragmentParameters, queryParameters } from '../link/address.ts';
import { decodeText } from '../link/shareCode.ts';
import type { ExperimentEntry } from './ExperimentEntry.ts';
import { readExperimentEntry } from './ExperimentEntry.ts';
import { DRAFT_EXPERIMENT, isFileUrl, isPrivateExperiment } from './experimentNames.ts';

/** Loads a built-in experiment, one of the user's, or the file at a URL. Rejects if code fails to download. */
export async function loadExperiment(name: string): Promise<Read<ExperimentEntry>> {
  if (isPrivateExperiment(name)) return (await import('./ownExperiments.ts')).loadOwn(name);
  if (isFileUrl(name)) {
    const { fetchCourse } = await import('../download/fetchCourse.ts');
    const files = await fetchCourse(name, window.location.href);
    return 'value' in files ? readExperimentEntry(Object.values(files.value)[0]!, name) : files;
  }
  const source = await builtInSource(name);
  return source === undefined
    ? refusal('noExperiment', name, 0)
    : readExperimentEntry(source, name);
}

/** Loads the experiment of `#experiment=CODE` or `?experiment=NAME`, if the URL has either. */
export async function loadLinkedExperiment({
  search,
  hash,
}: Address): Promise<Read<ExperimentEntry> | undefined> {
  const query = queryParameters(search);
  const name = fragmentParameters(hash).get('experiment') ?? query.get('experiment');
  if (name === null) return undefined;
  const code = /^\d+\.[\w-]{8,}/.exec(name)?.[0];
  if (code === undefined || isFileUrl(name)) return loadExperiment(name);
  const source = await decodeText(code).catch(() => undefined);
  if (source === undefined) return refusal('experimentLink', '', 0);
  if (query.get('experiment') === DRAFT_EXPERIMENT)
    return readExperimentEntry(source, DRAFT_EXPERIMENT);
  // Reading a page with an embed must not add to the reader's saved work.
  if (query.has('embed')) return readExperimentEntry(source);
  return (await import('./ownExperiments.ts')).addLinked(source);
}
