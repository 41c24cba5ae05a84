import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { Explained } from '../../base/kit/Explained.tsx';
import { Explanation } from '../../base/kit/Explanation.tsx';
import { can } from '../../base/stores/permissions.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import { ImageName } from '../application/image/ImageName.tsx';
import { ContainerImage } from './ContainerImage.tsx';
import { Facts } from '../../base/kit/Facts.tsx';
import type { ContainerSpec, ContainerStatus, Loose } from './looseObject.ts';
import { PodTrack } from './PodTrack.tsx';
import { ProbeNotes } from './ProbeNotes.tsx';
import { Unscheduled } from './Unscheduled.tsx';
import { WhyHere } from './WhyHere.tsx';
import { PodTimeLink } from './PodTimeLink.tsx';

function stateText(s: ContainerStatus['state']): string {
  if (s?.running) return 'Running';
  if (s?.waiting) return s.waiting.reason ?? 'Waiting';
  if (!s?.terminated) return '–';
  const { reason = 'Terminated', exitCode = 0 } = s.terminated;
  return `${reason} (exit code ${exitCode})`;
}

interface OfPod {
  readonly pod: PodRow;
  readonly object: Loose | undefined;
}

function Container({
  c,
  status,
  ...of
}: OfPod & { c: ContainerSpec; status: ContainerStatus | undefined }) {
  const { t } = useTranslation('inspector');
  const message = status?.state?.waiting?.message ?? status?.state?.terminated?.message;
  const last = status?.lastState?.terminated;
  return (
    <li>
      <p>
        <b translate="no">{c.name}</b>{' '}
        <span className="mono dim">
          <ImageName of={keyOfRow('Pod', of.pod)} container={c.name} image={c.image} />
        </span>
      </p>
      <p>
        {stateText(status?.state)}
        {(status?.restartCount ?? 0) > 0 && (
          <>
            {' · '}
            <PodTimeLink pod={of.pod}>
              {t('restarts', { count: status!.restartCount! })}
            </PodTimeLink>
          </>
        )}
        {last && ` · ${t('lastEnd', { state: stateText({ terminated: last }) })}`}
      </p>
      {status && <ProbeNotes pod={of.pod} spec={c} status={status} />}
      {message !== undefined && <p className="mono dim">{message}</p>}
      <Explanation
        message={
          last?.reason === 'OOMKilled'
            ? last.reason
            : `${stateText(status?.state)} ${message ?? ''}`
        }
      />
      {can('seeInside') && <ContainerImage object={of.object} spec={c} status={status} />}
    </li>
  );
}

function Containers({
  title,
  specs,
  statuses,
  ...of
}: OfPod & {
  title: string;
  specs: readonly ContainerSpec[];
  statuses: readonly ContainerStatus[];
}) {
  if (specs.length === 0) return null;
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <ul className="containers divided">
        {specs.map((c) => (
          <Container key={c.name} {...of} c={c} status={statuses.find((s) => s.name === c.name)} />
        ))}
      </ul>
    </section>
  );
}

/** Renders a Pod's progress, its containers and its lifecycle settings. */
export function PodSummary({ row, object }: { row: PodRow; object: Loose | undefined }) {
  const { t } = useTranslation('inspector');
  // A real cluster's answer can take long enough to be read.
  if (!object && !can('seeInside')) return <p className="dim">{t('loading')}</p>;
  const { spec, status } = object ?? {};
  return (
    <>
      <PodTrack row={row} object={object} />
      {status?.message !== undefined && (
        <p>
          <Explained message={status.message} />
        </p>
      )}
      {row.node === '' &&
        (can('seeInside') ? <WhyHere pod={row} /> : <Unscheduled pod={row} object={object} />)}
      <Containers
        pod={row}
        object={object}
        title={t('initContainers')}
        specs={spec?.initContainers ?? []}
        statuses={status?.initContainerStatuses ?? []}
      />
      <Containers
        pod={row}
        object={object}
        title={t('containers')}
        specs={spec?.containers ?? []}
        statuses={status?.containerStatuses ?? []}
      />
      {row.node !== '' && row.class !== 'failed' && can('seeInside') && <WhyHere pod={row} />}
      <Facts
        facts={[
          ['podIP', row.ip || '–', 'mono'],
          ['QoS', status?.qosClass ?? '–', 'name'],
          ['restartPolicy', spec?.restartPolicy ?? '–', 'name'],
          ['serviceAccount', spec?.serviceAccountName ?? '–', 'name'],
          ['priority', spec?.priority ?? 0],
        ]}
      />
    </>
  );
}
