import { useEffect, useEffectEvent, useState } from 'react';
import listed from 'virtual:experiment-list';
import type { ExperimentEntry } from '../../../base/experimentFiles/ExperimentEntry.ts';
import { Fault } from '../../../base/kit/Fault.tsx';
import { fetchLate } from '../../../base/kit/fetchLate.ts';
import { late } from '../../../base/kit/late.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { queryParameters } from '../../../base/link/address.ts';
import type { ExperimentProps } from '../../experiments/ExperimentProps.ts';
import { parseChoices } from '../../experiments/linkedChoices.ts';
import { EarlyQuestion } from '../../experiments/Question.tsx';
import { startExperimentWorker } from '../../../base/experiment/experimentWorker.ts';
import { writeChoices } from './writeChoices.ts';
import { downloadExperiment } from './downloadExperiment.ts';
import type { LoadedExperiment } from './downloadExperiment.ts';

const Unopened = late(async () => (await import('./Unopened.tsx')).Unopened, Loading);

interface Props extends Omit<ExperimentProps, 'experiment' | 'choices'> {
  /** Takes the place of the experiment that the URL names. */
  readonly id?: string | undefined;
  /** The experiment, if it was downloaded ahead. */
  readonly prepared?: LoadedExperiment | undefined;
  readonly onOpen?: (entry: ExperimentEntry) => void;
}

/** The experiment that the URL names, with the URL's values. Its question appears before the rest has loaded. */
export function LinkedExperiment({ id, prepared, onOpen, ...props }: Props) {
  const [loaded, setLoaded] = useState(prepared);
  const [error, setError] = useState<unknown>();
  const open = useEffectEvent((result: NonNullable<typeof loaded>) => {
    setLoaded(result);
    if ('value' in result.read) onOpen?.(result.read.value);
  });
  useEffect(() => {
    if (prepared) return;
    startExperimentWorker();
    fetchLate(() => downloadExperiment(window.location, id)).then(
      (result) => open(result),
      setError,
    );
  }, [id, prepared]);
  const query = queryParameters(window.location.search);
  // Only a reload is offered: most browsers remember a failed import, and it loses nothing here.
  if (error) return <Fault what="late" error={error} />;
  if (!loaded) {
    const known = listed.find((each) => each.id === (id ?? query.get('experiment')));
    const question = query.has('case') ? undefined : known?.question;
    return <EarlyQuestion layout={props.layout} question={question} />;
  }
  const { read, View } = loaded;
  if ('problems' in read) return <Unopened problems={read.problems} />;
  const { experiment } = read.value;
  return (
    <View
      {...props}
      experiment={experiment}
      choices={parseChoices(experiment, query.get('values') ?? '')}
      onChoose={(choices) => {
        writeChoices(experiment, choices);
        props.onChoose?.(choices);
      }}
    />
  );
}
