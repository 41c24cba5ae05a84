import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { late } from '../../../base/kit/late.tsx';

const ConfigurationDialog = late(
  async () => (await import('./ConfigurationDialog.tsx')).ConfigurationDialog,
);

/** Opens the scheduler's configuration. */
export function SchedulerSettings() {
  const { t } = useTranslation('inspector');
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button data-id="button/scheduler" onClick={() => setOpen(true)}>
        {t('scheduler.open')}
      </Button>
      {open && <ConfigurationDialog onClose={() => setOpen(false)} />}
    </>
  );
}
