import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import type { KubeEventRow, PodRow } from '../../../protocol/rows.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import { can } from '../../base/stores/permissions.ts';
import { fullName, objectRef } from '../../base/story/objectKey.ts';
import { useEventsOf } from './EventsTab.tsx';
import type { ContainerSpec, ContainerStatus } from './looseObject.ts';

/** Returns the probe that keeps a running container from being ready. */
function awaitedProbe(spec: ContainerSpec, status: ContainerStatus): string | undefined {
  const type = spec.startupProbe && !status.started ? 'startup' : 'readiness';
  return status.state?.running && !status.ready && spec[`${type}Probe`] ? type : undefined;
}

/** Returns the probe for which the last run was killed. The status has only the exit code. */
function killingProbe(
  status: ContainerStatus,
  events: readonly KubeEventRow[],
): string | undefined {
  const { startedAt = '', finishedAt = '' } =
    status.state?.terminated ?? status.lastState?.terminated ?? {};
  const killing = events.find(
    (e) => e.reason === 'Killing' && e.last >= startedAt && e.last <= finishedAt,
  );
  return killing && /failed (\w+) probe/.exec(killing.message)?.[1];
}

interface Props {
  readonly pod: PodRow;
  readonly spec: ContainerSpec;
  readonly status: ContainerStatus;
}

/** Names the probes that have killed a container or keep it from being ready, with their last failures. */
export function ProbeNotes({ pod, spec, status }: Props) {
  const { t } = useTranslation('inspector');
  const { ProbeLink } = handedIn();
  const events = useEventsOf(keyOfRow('Pod', pod)).filter((e) => e.container === spec.name);
  const [killing, awaited] = [killingProbe(status, events), awaitedProbe(spec, status)];
  return [...new Set([killing, awaited])].map((type) => {
    if (!type) return null;
    const failure = events.find(
      (e) => e.reason === 'Unhealthy' && e.message.toLowerCase().startsWith(type),
    );
    const says = type === killing ? 'killed' : failure ? 'fails' : 'waits';
    return (
      <Fragment key={type}>
        <p className="probe-note">{t(`probe.${says}`, { type })}</p>
        {failure && <p className="mono dim">{failure.message}</p>}
        {failure && can('switchViews') && <ProbeLink event={fullName(objectRef(failure.key))} />}
      </Fragment>
    );
  });
}
