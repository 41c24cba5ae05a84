import { useTranslation } from 'react-i18next';
import type { Scenario } from '../../../../course/scenarios/scenarios.ts';
import {
  KUBEADM_SCENARIOS,
  MIXED,
  PRESETS,
  SCENARIOS,
} from '../../../../course/scenarios/scenarios.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { computedKey } from '../../../base/kit/translate.ts';
import { startScenario } from '../startScenario.ts';
import './newCluster.css';

const GROUPS = [
  ['empty', [MIXED, ...SCENARIOS]],
  ['large', PRESETS],
  ['exercises', KUBEADM_SCENARIOS],
] as const;

function Machines({ scenario }: { scenario: Scenario }) {
  const { t } = useTranslation('newCluster');
  const { controlPlanes, workers, preset, prepared = [] } = scenario;
  const counts = [
    ['controlPlanes', controlPlanes.length],
    ['workers', preset?.nodes ?? workers.length],
    ['prepared', prepared.length],
    ['pods', preset?.pods ?? 0],
  ] as const;
  const parts = counts.filter(([, count]) => count > 0).map(([key, count]) => t(key, { count }));
  return <small className="dim">{parts.join(', ')}</small>;
}

/** Offers the clusters that can replace the open one. */
export function NewClusterDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('newCluster');
  const start = (id: string): void => {
    onClose();
    void startScenario(id);
  };
  return (
    <Dialog
      className="new-cluster"
      title={t('frame:newCluster')}
      about={t('about')}
      onClose={onClose}
    >
      <div className="new-cluster-groups">
        {GROUPS.map(([group, scenarios]) => (
          <section key={group}>
            <h3 className="subheading">{t(`group.${group}`)}</h3>
            {scenarios.map((scenario) => (
              <Button
                key={scenario.id}
                look="plain"
                data-id={`scenario/${scenario.id}`}
                onClick={() => start(scenario.id)}
              >
                <b>{t(computedKey(`newCluster:name.${scenario.id}`))}</b>{' '}
                <Machines scenario={scenario} />
              </Button>
            ))}
          </section>
        ))}
      </div>
      <CloseButton className="dialog-corner" onClick={onClose} />
    </Dialog>
  );
}
