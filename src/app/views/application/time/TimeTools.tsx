import { Play, RotateCw, Square } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { stopLoad } from '../../../base/session/actions.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import { ownWorkloads, RESTARTABLE, serviceOf } from './subjects.ts';
import { TableSwitch } from './TableSwitch.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

const loadActions = () => import('./timeActions.ts');

function Actions({ subject }: { subject: string }) {
  const { t } = useTranslation('overTime');
  const service = useApplication(({ facts }) => facts && serviceOf(facts, subject)?.key);
  const canDeploy = useApplication(
    ({ facts }) =>
      !!facts &&
      ownWorkloads(facts).some(({ key, kind }) => key === subject && RESTARTABLE.has(kind)),
  );
  const isSending = useCluster(({ load }) => load);
  const [{ isBusy, error }, setState] = useState({ isBusy: false, error: '' });
  const run = async (action: 'sendRequests' | 'deployAgain', key: string): Promise<void> => {
    if (isBusy) return;
    setState({ isBusy: true, error: '' });
    const actions = await fetchClicked(loadActions);
    setState({ isBusy: false, error: (await actions?.[action](key)) ?? '' });
  };
  const send = (): void => {
    if (service) void run('sendRequests', service);
    else setState({ isBusy, error: t('send.noService') });
  };
  return (
    <>
      {(service !== undefined || canDeploy) && (
        <Button
          icon={isSending ? Square : Play}
          data-id="time/send"
          title={isSending ? undefined : t('send.about')}
          aria-disabled={isBusy}
          onClick={isSending ? stopLoad : send}
        >
          {t(isSending ? 'stop' : 'send')}
        </Button>
      )}
      {canDeploy && (
        <Button
          icon={RotateCw}
          data-id="time/deploy"
          title="kubectl rollout restart"
          aria-disabled={isBusy}
          onClick={() => void run('deployAgain', subject)}
        >
          {t('deploy')}
        </Button>
      )}
      {error && (
        <p role="alert" className="error-text">
          {error}
        </p>
      )}
    </>
  );
}

/** The buttons below the picture: requests, a new rollout, and the switch to the table. */
export function TimeTools({ subject }: { readonly subject: string }) {
  return (
    <Controls>
      <footer className="over-time-tools flex-wrap">
        {can('request') && <Actions subject={subject} />}
        <TableSwitch />
      </footer>
    </Controls>
  );
}
