import { isFast } from '../../../../../protocol/Pace.ts';
import { endSpareWorker } from '../../../../base/experiment/experimentWorker.ts';
import { queryParameters } from '../../../../base/link/address.ts';
import { director } from '../../../../base/stores/Director.ts';
import { usePlayback } from '../../../../base/stores/playback.ts';
import { setPresenting, useView } from '../../../../base/stores/viewStore.ts';
import { parseChoices } from '../../../experiments/linkedChoices.ts';
import { ExperimentPage } from '../../experiment/ExperimentPage.tsx';
import { CourseBar, BackgroundLink } from '../../experiment/lateCourse.ts';
import type { LoadedExperiment } from '../../experiment/downloadExperiment.ts';
import { downloadExperiment } from '../../experiment/downloadExperiment.ts';
import { setPage, usePage } from '../pageStore.ts';
import type { Item, Preparation } from '../Item.ts';

let opened = 0;

async function runAhead({ read }: LoadedExperiment, { url, signal }: Preparation): Promise<void> {
  if ('problems' in read) return;
  const { experiment } = read.value;
  const query = queryParameters(url.search);
  const given = parseChoices(experiment, query.get('values') ?? '');
  const { runExperimentAhead } = await import('../../../experiments/useExperiment.ts');
  runExperimentAhead(experiment, query.get('predict') === '1' ? 'predicted' : given, signal);
}

/** Prepares an experiment, which has a page and a worker of its own. */
export async function prepare(preparation: Preparation): Promise<Item> {
  const { url, isFirst, signal } = preparation;
  signal.addEventListener('abort', endSpareWorker);
  const [loaded] = isFirst
    ? []
    : await Promise.all([downloadExperiment(url), CourseBar.prepare(), BackgroundLink.prepare()]);
  if (loaded) await runAhead(loaded, preparation);
  return {
    show() {
      setPage({ own: <ExperimentPage key={++opened} loaded={loaded} /> });
      // A pause outlasts a reload, so it is only for a cluster that would slow the experiment down.
      const isRunning = usePage.getState().settings && usePlayback.getState().playing;
      const isRacing = isRunning && isFast(useView.getState().pace);
      if (isRacing) director.pause();
      signal.addEventListener('abort', () => {
        if (isRacing) director.play();
        setPresenting(false);
        setPage({ own: undefined });
      });
    },
  };
}
