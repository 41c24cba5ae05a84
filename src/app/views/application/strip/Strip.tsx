import { ChevronRight, Server } from 'lucide-react';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { Button } from '../../../base/kit/Button.tsx';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { useTypeScale } from '../../../base/kit/typeScale.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { litHop, usePlayback } from '../../../base/stores/playback.ts';
import { showView } from '../../../base/stores/viewStore.ts';
import { binaryOf, machineOf } from '../../../base/story/actors.ts';
import { failedMembers, healthMark, workerCounts } from './health.ts';
import { StripWorker, WORKER_PX } from './StripWorker.tsx';
import { useWriteBlink } from './useWriteBlink.ts';
import './strip.css';

const PARTS = ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'] as const;

/** The width of everything but the workers and the control plane's parts, px. */
const FIXED_PX = 290;

function openCluster(): void {
  showView('cluster');
}

/** Returns the processes at both ends of the hop that the caption is reading out. */
function useActing(): readonly string[] {
  return usePlayback(
    useShallow((p) => {
      const hop = p.reading || !p.playing ? litHop(p) : undefined;
      return hop ? [hop.from, hop.to] : [];
    }),
  );
}

function useHealth() {
  const { t } = useTranslation('application');
  const failed = useCluster(useShallow(failedMembers));
  const { count, ready } = useCluster(useShallow(workerCounts));
  const numbers = { count, all: formatNumber(count), ready: formatNumber(ready) };
  return {
    planeIsUp: failed.length === 0,
    workersAreUp: ready === count,
    plane: failed.length === 0 ? t('plane.up') : t('plane.down', { names: failed.join(', ') }),
    workers: t(ready === count ? 'workers.all' : 'workers.some', numbers),
  };
}

function BlinkingMark({ isHealthy }: { isHealthy: boolean }) {
  return (
    <span className="strip-mark">
      <i ref={useWriteBlink()} />
      <Mark name={healthMark(isHealthy)} />
    </span>
  );
}

/** The strip as one button: only its mark, or with words in a row of its own. */
export function StripButton({ worded = false }: { worded?: boolean }) {
  const { t } = useTranslation('application');
  const { planeIsUp, workersAreUp, plane, workers } = useHealth();
  const name = `${t('plane')}: ${plane}, ${workers}. ${t('openCluster')}`;
  return (
    <button
      type="button"
      className={worded ? 'strip surface flex-row side-text strip-short' : 'btn bare'}
      data-id="button/open-cluster"
      data-healthy={(planeIsUp && workersAreUp) || undefined}
      aria-label={name}
      title={name}
      onClick={openCluster}
    >
      {!worded && <Server size={16} strokeWidth={1.75} aria-hidden />}
      {!worded && <span className="strip-word">{t('machines')}</span>}
      <BlinkingMark isHealthy={planeIsUp && workersAreUp} />
      {worded && (
        <>
          <b>{t('plane')}</b>
          <span className="cut" title={planeIsUp ? workers : plane}>
            {planeIsUp ? workers : plane}
          </span>
          <ChevronRight size={16} strokeWidth={1.75} aria-hidden />
        </>
      )}
    </button>
  );
}

/** The machines in one row: the control plane as one mark, and each worker with its Pods. */
export function Strip({ width }: { width: number }) {
  const { t } = useTranslation('application');
  const { planeIsUp, workersAreUp, plane, workers } = useHealth();
  const acting = useActing();
  const names = useCluster(
    useShallow((s) => (s.large ? [] : s.machines.filter((m) => !s.nodes[m]?.controlPlane))),
  );
  const room = (width / useTypeScale() - FIXED_PX) / names.length;
  const hasNames = names.length > 0 && room >= WORKER_PX;
  return (
    <section
      className="strip surface flex-row side-text"
      aria-label={t('machines')}
      data-id="strip"
      data-down={!planeIsUp || undefined}
    >
      <BlinkingMark isHealthy={planeIsUp} />
      <b>{t('plane')}</b>
      <span
        className="strip-parts cut grow"
        title={planeIsUp ? PARTS.map((part) => t(`part.${part}`)).join(' · ') : plane}
      >
        {planeIsUp
          ? PARTS.map((part, i) => (
              <Fragment key={part}>
                {i > 0 && ' · '}
                <span data-acting={acting.some((a) => binaryOf(a) === part) || undefined}>
                  {t(`part.${part}`)}
                </span>
              </Fragment>
            ))
          : plane}
      </span>
      {hasNames ? (
        names.map((name) => (
          <StripWorker
            key={name}
            name={name}
            room={room}
            acting={acting.some((a) => machineOf(a) === name)}
          />
        ))
      ) : (
        <span className="strip-worker flex-row">
          <Mark name={healthMark(workersAreUp)} /> {workers}
        </span>
      )}
      <Button look="link" data-id="button/open-cluster" onClick={openCluster}>
        {t('openCluster')}
      </Button>
    </section>
  );
}
