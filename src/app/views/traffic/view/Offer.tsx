import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { Card } from '../../../base/kit/Card.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { openFile, showEditor } from '../../../base/stores/editorStore.ts';
import { addMissing } from './actions.ts';
import { clientPod, exampleService } from './manifests.ts';
import { passFocus } from '../../../base/stores/passFocus.ts';
import { useTraffic } from './trafficStore.ts';
import { Controls } from '../../../base/draw/Controls.tsx';

async function showYaml(): Promise<void> {
  const yaml = await fetchClicked(() => import('yaml'));
  if (!yaml) return;
  const objects = [...exampleService('web'), clientPod('client')];
  const texts = objects.map((o) => yaml.stringify(o, { aliasDuplicateObjects: false }));
  openFile('traffic', texts.join('---\n'));
  showEditor();
}

/** Offers to add what a request needs. */
export function Offer({
  missing,
  leg,
}: {
  missing: 'service' | 'client';
  leg?: 'name' | 'network';
}) {
  const { t } = useTranslation('trafficView');
  const busy = useTraffic((s) => s.busy > 0);
  const service = useTraffic((s) => s.parties?.target?.name);
  return (
    <Card floating className="traffic-offer">
      <h2>{leg ? t(`legs:invite.${leg}`) : t(`offer.${missing}.title`, { service })}</h2>
      <p>{t(leg ? 'legs:invite.text' : `offer.${missing}.text`)}</p>
      <Controls>
        <Button
          look="primary"
          size="large"
          data-id={missing === 'service' ? 'button/add-example' : 'button/add-client'}
          disabled={busy}
          onClick={() => void addMissing(missing).then(() => passFocus('button/send'))}
        >
          {t(`offer.${missing}.add`)}
        </Button>
        {missing === 'service' && (
          <Button look="link" onClick={() => void showYaml()}>
            {t('offer.yaml')}
          </Button>
        )}
      </Controls>
    </Card>
  );
}
