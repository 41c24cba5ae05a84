import { Square, Waves } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Parties, Target } from '../../../../protocol/parties.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { stopLoad } from '../../../base/session/actions.ts';
import { Finder } from '../../../base/session/Finder.tsx';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { BreakMenu } from './BreakMenu.tsx';
import { attempt, changeLoad, chooseService, startLoad } from './loadActions.ts';
import { useLoadTab } from './loadStore.ts';
import { deleteObjects } from './orders.ts';
import { Choice } from '../../../base/draw/Choice.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

const NUMBERS = [
  { field: 'perSecond', name: 'rate', text: 'perSecond', all: [10, 50, 100, 200] },
  { field: 'connections', name: 'connections', text: 'connectionCount', all: [1, 4, 16] },
] as const;

interface Props {
  readonly parties: Parties;
  readonly target: Target;
  /** The cluster's load is sent by a Pod. */
  readonly isFromPod: boolean;
  /** As in `LoadCourse`. */
  readonly generator: string;
}

/** The settings of the load, and the buttons that break an endpoint and start or stop the load. */
export function LoadControls({ parties, target, isFromPod, generator }: Props) {
  const { t } = useTranslation('load');
  const { choice, doing } = useLoadTab();
  const isEndless = useCluster((s) => s.load);
  const runs = isEndless || generator !== '';
  const follows = isEndless && isFromPod;
  const press = (): void => {
    if (isEndless) stopLoad();
    if (generator) attempt(() => deleteObjects([`pod/${generator}`], target.namespace));
    if (!runs && doing === '') startLoad();
  };
  const Icon = runs ? Square : Waves;
  return (
    <div className="load-controls fields flex-wrap">
      <Choice
        label={t('service')}
        values={parties.services}
        value={parties.service}
        onChoose={(key) => chooseService(key, follows)}
      />
      <Controls>
        <Finder of="services" onPick={(key) => chooseService(key, follows)} />
      </Controls>
      {NUMBERS.map(({ field, name, text, all }) => (
        <Choice
          key={field}
          label={t(name)}
          values={all}
          value={choice[field]}
          textOf={(count) => t(text, { count })}
          onChoose={(count) => changeLoad({ [field]: count }, follows)}
        />
      ))}
      <Controls instead={choice.keepAlive && <b>keep-alive</b>}>
        <label className="flex-wrap">
          <input
            type="checkbox"
            checked={choice.keepAlive}
            onChange={(e) => changeLoad({ keepAlive: e.currentTarget.checked }, follows)}
          />
          keep-alive
        </label>
      </Controls>
      <Controls>
        <div className="flex-wrap">
          <BreakMenu service={target} />
          <Button
            look="primary"
            icon={Icon}
            data-id="button/load"
            aria-disabled={doing !== ''}
            onClick={press}
          >
            {t(runs ? 'stop' : 'start')}
          </Button>
        </div>
      </Controls>
    </div>
  );
}
