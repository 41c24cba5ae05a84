import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { literal, literals } from '../../../../protocol/markup.ts';
import { translate } from '../../../base/kit/translate.ts';
import type { Details } from '../../lastAction/readDetails.ts';

function sharing({ spec }: Pod): string {
  const { containers = [], volumes = [] } = spec ?? {};
  if (containers.length < 2) return '';
  const names = containers.map(({ name = '' }) => `\`${literal(name)}\``).join(', ');
  const shared = volumes.find(
    ({ name, projected }) =>
      !projected && containers.every((one) => one.volumeMounts?.some((m) => m.name === name)),
  );
  return shared
    ? translate('proposal:containers.volume', { names, ...literals({ volume: shared.name }) })
    : translate('proposal:containers.several', { names });
}

/** Says how the containers of a Pod work together; '' if it has only one. */
export function describeContainers(key: string, { pods }: Details): string {
  const pod = pods.get(key);
  const { initContainers: inits = [], containers: [main] = [] } = pod?.spec ?? {};
  if (!pod || inits.length === 0) return pod ? sharing(pod) : '';
  const isFinished = (name?: string): boolean | undefined =>
    pod.status?.initContainerStatuses?.some(
      (one) => one.name === name && one.state?.terminated?.exitCode === 0,
    );
  const unfinished = inits.find(
    ({ name, restartPolicy }) => restartPolicy !== 'Always' && !isFinished(name),
  );
  const { name, restartPolicy } = unfinished ?? inits.at(-1)!;
  const hasStarted = pod.status?.containerStatuses?.some(({ state }) => !state?.waiting);
  const state = hasStarted ? 'initialized' : 'initializing';
  const values = literals({ name, main: main?.name });
  return translate(`proposal:containers.${restartPolicy === 'Always' ? 'sidecar' : state}`, values);
}
