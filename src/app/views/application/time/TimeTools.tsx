import { RotateCw } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import { ownWorkloads, RESTARTABLE } from './subjects.ts';
import { TableSwitch } from './TableSwitch.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

const loadActions = () => import('./timeActions.ts');

function Actions({ subject }: { subject: string }) {
  const { t } = useTranslation('overTime');
  const canDeploy = useApplication(
    ({ facts }) =>
      !!facts &&
      ownWorkloads(facts).some(({ key, kind }) => key === subject && RESTARTABLE.has(kind)),
  );
  const [{ isBusy, error }, setState] = useState({ isBusy: false, error: '' });
  const deploy = async (): Promise<void> => {
    if (isBusy) return;
    setState({ isBusy: true, error: '' });
    const actions = await fetchClicked(loadActions);
    setState({ isBusy: false, error: (await actions?.deployAgain(subject)) ?? '' });
  };
  return (
    <>
      {canDeploy && (
        <Button
          icon={RotateCw}
          data-id="time/deploy"
          title="kubectl rollout restart"
          aria-disabled={isBusy}
          onClick={() => void deploy()}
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

/** The buttons below the picture: a new rollout, and the switch to the table. */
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
