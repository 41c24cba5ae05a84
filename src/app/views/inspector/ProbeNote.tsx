import { useTranslation } from 'react-i18next';
import type { KubeEventRow, PodRow } from '../../../protocol/rows.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import { fullName, objectRef } from '../../base/story/objectKey.ts';
import { useEventsOf } from './EventsTab.tsx';

function lastFailure(events: readonly KubeEventRow[], type: string): KubeEventRow | undefined {
  return events.find((e) => e.reason === 'Unhealthy' && e.message.toLowerCase().startsWith(type));
}

/** A probe's message, and the way to its scene. */
function Failure({ event: { key, message } }: { event: KubeEventRow }) {
  const { ProbeLink } = handedIn();
  return (
    <>
      <p className="mono dim">{message}</p>
      <ProbeLink event={fullName(objectRef(key))} />
    </>
  );
}

/** Names the probe that keeps a running container from being ready, with its last failure. */
export function ProbeNote({ pod, type }: { pod: PodRow; type: 'startup' | 'readiness' }) {
  const { t } = useTranslation('inspector');
  const failure = lastFailure(useEventsOf(keyOfRow('Pod', pod)), type);
  return (
    <>
      <p className="probe-note">{t(failure ? 'probe.fails' : 'probe.waits', { type })}</p>
      {failure && <Failure event={failure} />}
    </>
  );
}

interface KilledProps {
  readonly pod: PodRow;
  readonly container: string;
  /** When the run that has ended began. */
  readonly since: string;
}

/** Names the probe for which a container's last run was killed. Its status has only the exit code. */
export function KilledNote({ pod, container, since }: KilledProps) {
  const { t } = useTranslation('inspector');
  const events = useEventsOf(keyOfRow('Pod', pod));
  const killing = events.find(
    (e) => e.last >= since && e.message.startsWith(`Container ${container} failed `),
  );
  const type = killing && /(\w+) probe/.exec(killing.message)?.[1];
  if (!type) return null;
  const failure = lastFailure(events, type);
  return (
    <>
      <p className="probe-note">{t('probe.killed', { type })}</p>
      {failure && <Failure event={failure} />}
    </>
  );
}
