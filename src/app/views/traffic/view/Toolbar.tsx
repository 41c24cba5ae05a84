import { Send } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { Finder } from '../../../base/session/Finder.tsx';
import { SLOTS } from '../path/tally.ts';
import { chooseCase, chooseParty, driver, send, sendDozen } from './actions.ts';
import { BreakMenu } from './BreakMenu.tsx';
import { adds, CASES } from './cases.ts';
import { missingOf, useTraffic } from './trafficStore.ts';
import { Choice } from '../../../base/draw/Choice.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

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
    <Choice
      className="btn traffic-case"
      label={t('case')}
      data-id="select/case"
      values={CASES}
      value={current}
      textOf={(id) => t(`case.${id}`)}
      disabled={useCannotSend()}
      onChoose={chooseCase}
    />
  );
}

/** The controls that send requests. The cases need the large picture, and a block has only Send. */
export function Toolbar({ hasCases, hasDozen }: { hasCases: boolean; hasDozen: boolean }) {
  const { t } = useTranslation('trafficView');
  // A request from the terminal can be repeated without a Service.
  const repeats = useTraffic((s) => s.whole !== undefined && driver.call !== undefined);
  const target = useTraffic((s) => s.parties?.target);
  const disabled = useCannotSend() && !repeats;
  return (
    <div className="traffic-tools flex-row">
      {hasCases && <CaseChoice />}
      <Controls>
        {hasCases && <Finder of="services" onPick={(service) => chooseParty({ service })} />}
        {hasCases && target?.case === '' && <BreakMenu service={target} />}
        <Button
          look="primary"
          icon={Send}
          data-id="button/send"
          disabled={disabled}
          onClick={() => void send()}
        >
          {t('send')}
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
      </Controls>
    </div>
  );
}
