import { Send } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { SLOTS } from '../path/tally.ts';
import { chooseCase, send, sendDozen } from './actions.ts';
import { adds, CASES } from './cases.ts';
import { missingOf, useTraffic } from './trafficStore.ts';

const useCannotSend = (): boolean =>
  useTraffic((s) => !s.parties || missingOf(s.parties) !== undefined);

/** The menu of cases. */
function CaseChoice() {
  const { t } = useTranslation('trafficView');
  const current = useTraffic(({ nextCase, parties, later }) => {
    const open = parties?.target?.case ?? '';
    return nextCase ?? (adds(open) ? open : later ? 'again' : 'new');
  });
  return (
    <select
      className="btn traffic-case"
      aria-label={t('case')}
      data-id="select/case"
      value={current}
      disabled={useCannotSend()}
      onChange={(e) => chooseCase(CASES[e.currentTarget.selectedIndex]!)}
    >
      {CASES.map((id) => (
        <option key={id} value={id}>
          {t(`case.${id}`)}
        </option>
      ))}
    </select>
  );
}

/** The controls that send requests. The cases need the large picture, and a block has only Send. */
export function Toolbar({ hasCases, hasDozen }: { hasCases: boolean; hasDozen: boolean }) {
  const { t } = useTranslation('trafficView');
  const disabled = useCannotSend();
  return (
    <div className="traffic-tools">
      {hasCases && <CaseChoice />}
      <Button look="primary" data-id="button/send" disabled={disabled} onClick={() => void send()}>
        <Send size={16} strokeWidth={1.75} aria-hidden /> {t('send')}
      </Button>
      {hasDozen && (
        <Button
          data-id="button/send-dozen"
          title={t('sendDozen', { count: SLOTS })}
          disabled={disabled}
          onClick={() => void sendDozen()}
        >
          × {SLOTS}
        </Button>
      )}
    </div>
  );
}
