import { withCase } from '../../../../course/lessons/experiment/withCase.ts';
import type { Read } from '../../../../course/lessons/readDocument.ts';
import type { ExperimentEntry } from '../../../base/experimentFiles/ExperimentEntry.ts';
import { isCourseExperiment } from '../../../base/experimentFiles/experimentNames.ts';
import { fetchLate } from '../../../base/kit/fetchLate.ts';
import { queryParameters } from '../../../base/link/address.ts';
import { linkedSeed } from '../../../base/link/readSettings.ts';
import { loadExperimentView } from '../../experiments/loadExperimentView.ts';
import type { Address } from '../../../base/link/address.ts';

async function readLinked(url: Address, id: string | undefined) {
  const name = id ?? queryParameters(url.search).get('experiment') ?? '';
  if (isCourseExperiment(name))
    return (await import('../../experiments/loadNamedExperiment.ts')).loadNamedExperiment(name);
  const files = await import('../../../base/experimentFiles/loadLinkedExperiment.ts');
  const linked = id === undefined ? await files.loadLinkedExperiment(url) : undefined;
  return linked ?? files.loadExperiment(id ?? '');
}

/** Puts the URL's question and seed in the place of the experiment's own. */
function asLinked(url: Address, read: Read<ExperimentEntry>): Read<ExperimentEntry> {
  if ('problems' in read) return read;
  const query = queryParameters(url.search);
  const experiment = withCase(read.value.experiment, query.get('case'));
  const seed = linkedSeed(query);
  const start = seed === undefined ? experiment.start : { ...experiment.start, seed };
  return { value: { ...read.value, experiment: { ...experiment, start } } };
}

/** Downloads the experiment of a URL, or the one with an ID, and its view. */
export async function downloadExperiment(url: Address, id?: string) {
  const [read, View] = await Promise.all([readLinked(url, id), loadExperimentView()]);
  // Most actions are commands, so the shell arrives while the worker sets the cluster up.
  fetchLate(() => import('../../../../clients/terminal/Shell.ts')).catch(() => undefined);
  return { read: asLinked(url, read), View };
}

export type LoadedExperiment = Awaited<ReturnType<typeof downloadExperiment>>;
