import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { isSwitchedOn } from '../../../base/stores/isSwitchedOn.ts';
import { powerEntry } from '../powerEntry.ts';
import { readyCoreDns } from '../readyCoreDns.ts';

/** Switches a zone or the control plane off or on. */
export function PowerSwitch({ target }: { target: string }) {
  const { t } = useTranslation('canvas');
  useCluster((s) => isSwitchedOn(s, target));
  const { id, label, act } = powerEntry(target, t);
  return (
    <Button data-id={id} onClick={act}>
      {label}
    </Button>
  );
}

/** Breaks CoreDNS, or repairs what the user has broken. */
export function DnsSwitch({ onDone }: { onDone: () => void }) {
  const { t } = useTranslation('kinds');
  const isReady = useCluster((s) => Boolean(readyCoreDns(s)));
  const [run, setRun] = useState<{ isBusy?: true; errors?: string | undefined }>({});
  const fault = useAsked({ ask: 'dnsFault' }, `${isReady} ${run.isBusy}`).value;
  const toMend = isReady ? undefined : (fault ?? undefined);
  const press = async (): Promise<void> => {
    setRun({ isBusy: true });
    const code = await fetchClicked(() => import('../../breaking/breakIt.ts'));
    const errors = await code?.switchDns(toMend).catch(String);
    setRun({ errors });
    if (code && errors === undefined) onDone();
  };
  return (
    <>
      <Button
        data-id={toMend ? 'button/mend-dns' : 'button/break-dns'}
        disabled={run.isBusy ?? (!isReady && !toMend)}
        onClick={() => void press()}
      >
        {t(toMend ? 'dns.mend' : 'dns.break')}
      </Button>
      {run.errors && <p role="alert">{t('dns.failed')}</p>}
    </>
  );
}
