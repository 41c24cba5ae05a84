import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import type { LoadCourse } from '../../../../protocol/load.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Card } from '../../../base/kit/Card.tsx';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { Loading } from '../../../base/kit/Loading.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { session } from '../../../base/session/session.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { IPVS_SCHEDULERS } from '../../../../engine/api/ProxyMode.ts';
import { lacksService } from '../../../base/stores/trafficExample.ts';
import { useRowsOf } from '../../../base/stores/wanted.ts';
import { LinkedResults } from '../../../panels/load/LinkedResults.tsx';
import { useServices } from '../services/useServices.ts';
import { useCaption } from '../useCaption.ts';
import { ModeToggle } from '../view/ModeToggle.tsx';
import { useTraffic } from '../view/trafficStore.ts';
import { addExample, switchMode } from './loadActions.ts';
import { LoadChart } from './LoadChart.tsx';
import { LoadControls } from './LoadControls.tsx';
import { LoadFigures } from './LoadFigures.tsx';
import { forgetError, useLoadTab } from './loadStore.ts';
import { lastByMode, partsOf } from './readings.ts';
import { LiveFooter } from './LiveFooter.tsx';
import { useLoadCourse } from './useLoadCourse.ts';
import { useLoadNote, useSteady } from './useLoadNote.ts';
import { Choice } from '../../../base/draw/Choice.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';
import '../../../base/kit/fields.css';
import './loadTab.css';

const stepSecond = (): void => void session.order({ ask: 'advance', us: 1e6 }).catch(reportFailure);

function Modes({ periods }: Pick<LoadCourse, 'periods'>) {
  const { t } = useTranslation('load');
  const { own } = useServices();
  const mode = useTraffic((s) => s.setting?.mode);
  const scheduler = useTraffic((s) => s.setting?.scheduler);
  const runs = useCluster((s) => s.load);
  const times = Object.entries(lastByMode(periods)).map(
    ([name, p]) =>
      [name, p.times && p.answered.length > 0 ? partsOf(p, p.times.p50, own) : 'failed'] as const,
  );
  return (
    <div className="load-modes flex-column">
      <p className="service-count prose">
        <span>
          <RichText
            text={t('trafficView:services.count', { count: own, shown: formatNumber(own) })}
          />
        </span>
        <small>{t('trafficView:services.here')}</small>
      </p>
      <div className="load-hint fields">
        {mode === 'ipvs' ? (
          <Choice
            label={t('scheduler')}
            values={IPVS_SCHEDULERS}
            value={scheduler}
            textOf={(id) => `${id} · ${t(`scheduler.${id}`)}`}
            onChoose={(id) => switchMode('ipvs', id)}
          />
        ) : (
          runs && <Controls>{t('hint')}</Controls>
        )}
      </div>
      <ModeToggle
        current={mode}
        times={Object.fromEntries(times)}
        note={t('median')}
        onChoose={(next) => (next !== mode || lacksService()) && switchMode(next)}
      />
    </div>
  );
}

/** The tab Load: a Pod's load on a Service, with its response times in each mode. It fills its box. */
export function LoadTab() {
  const { t } = useTranslation('load');
  const parties = useTraffic((s) => s.parties);
  const target = parties?.target;
  const service = target ? `${target.namespace}/${target.name}` : '';
  useRowsOf(`Service/${service}`);
  const course = useLoadCourse(service);
  const { own } = useServices();
  const runs = useCluster((s) => s.load);
  const isBusy = useLoadTab((s) => s.doing !== '');
  const epoch = useCluster((s) => s.epoch);
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- a failure belongs to its moment and cluster
  useEffect(() => {
    return forgetError;
  }, [epoch]);
  const note = useSteady(useLoadNote(parties, course));
  useCaption('load', note, stepSecond);
  const { periods = [], load, generator = '' } = course ?? {};
  const isBrowser = runs && load?.pod === '';
  const last = isBrowser ? undefined : periods.at(-1);
  return (
    <section
      className="load-tab fills"
      id="panel-traffic"
      aria-label={t('region')}
      data-id="region/traffic"
    >
      <Modes periods={periods} />
      <Card className="load-board">
        <div className="load-main flex-column">
          {parties && target && (
            <LoadControls {...{ parties, target, generator }} isFromPod={!isBrowser} />
          )}
          {last ? (
            <LoadChart periods={periods} services={own} runs={last.until === course?.now} />
          ) : (
            <div className="load-empty prose">
              {note ? (
                <p>
                  <RichText
                    text={t(note.caption === 'load:idle' ? 'empty' : note.caption, note.params)}
                  />
                </p>
              ) : (
                <Loading />
              )}
              {isBrowser && <LinkedResults load={load} />}
              {parties && !target && (
                <Controls>
                  <Button look="primary" size="large" disabled={isBusy} onClick={addExample}>
                    {t('addExample')}
                  </Button>
                </Controls>
              )}
            </div>
          )}
          {last && target && course && <LiveFooter {...{ target, course }} />}
        </div>
        {last && course && <LoadFigures course={course} subject={`Service/${service}`} />}
      </Card>
    </section>
  );
}
