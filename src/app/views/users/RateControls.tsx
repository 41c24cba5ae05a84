import { ChevronDown, Square } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../protocol/keys.ts';
import { Button, CloseButton } from '../../base/kit/Button.tsx';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { stopLoad } from '../../base/session/actions.ts';
import { useAsked } from '../../base/session/useAsked.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { setStrip } from '../../base/stores/usersStore.ts';
import { useAnswers } from './followUsers.ts';
import type { Part } from './rateEntries.ts';
import { rateEntries } from './rateEntries.ts';
import './liveStrip.css';

/** Reads where the requests could go, and who could send them, while the menu is open. */
function useChoices(isOpen: boolean, address: string, client: string) {
  const addresses = useAsked(isOpen ? { ask: 'outsideAddresses' } : undefined, 0).value ?? [];
  const host = address.replace(/^https:\/\/|[:/].*/g, '');
  const called = useAsked(
    isOpen ? { ask: 'serviceAt', host, namespace: client.split('/')[0]! } : undefined,
    0,
  ).value;
  const key = called || addresses.find((one) => one.address === address)?.object || '';
  const { kind, fullName } = parseKey(key);
  const service = kind === 'Service' ? fullName : '';
  return {
    addresses,
    parties: useAsked(isOpen ? { ask: 'parties', service, client } : undefined, 0).value,
  };
}

/** The rate menu, and the button that stops the requests, or afterward closes the strip. */
export function RateControls({
  isShort,
  width,
}: {
  readonly isShort: boolean;
  readonly width?: number;
}) {
  const { t } = useTranslation('users');
  const runs = useCluster((s) => s.load);
  const { command, address = '', rate = 0 } = useAnswers((s) => s.users) ?? {};
  const [isOpen, setIsOpen] = useState(false);
  const [open, onOpen] = useState<Part>();
  const choices = {
    ...useChoices(isOpen, address, command?.pod ?? ''),
    command,
    address,
    open,
    onOpen,
  };
  return (
    <div className="users-controls" style={{ width }}>
      <LazyMenu
        name={t('rate')}
        dataId="users/rate"
        className="btn users-rate"
        entries={() => rateEntries(choices, t)}
        onToggle={setIsOpen}
      >
        {runs
          ? t(isShort ? 'perSecond.short' : 'perSecond', { n: rate })
          : t(command ? 'stopped' : 'rate')}
        <ChevronDown size={16} aria-hidden />
      </LazyMenu>
      {runs ? (
        <Button label={t('stop.hint')} data-id="users/stop" onClick={stopLoad}>
          <Square size={12} fill="currentColor" aria-hidden />
        </Button>
      ) : (
        <CloseButton data-id="users/close" onClick={() => setStrip('closed')} />
      )}
    </div>
  );
}
