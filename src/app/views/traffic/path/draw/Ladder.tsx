import { useTranslation } from 'react-i18next';
import { When } from './marks.tsx';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import type { Exit } from '../layout.ts';
import { firstRule, isStack } from '../layout.ts';
import { eligibleCount } from '../steps.ts';
import type { Drawn } from './marks.tsx';
import { Die } from './marks.tsx';
import { Rungs } from './Rungs.tsx';
import { ExitLabel, FindTitle, PickTitle } from './titles.tsx';

/** The rule of one endpoint: a die with its odds, or none for the last rule. A stack has its first. */
function Odds({ d, card, nth }: Drawn & { card: Exit; nth: number }) {
  const { t } = useTranslation('path');
  const at = d.onExit(d.plan.dice, card.slot);
  const left = eligibleCount(d.setting) - firstRule(card);
  const isLast = left === 1;
  const isRolled = card.slot <= (d.picked?.slot ?? -1) && !d.request?.sticky;
  const rolls = isRolled ? d.timing('pick', 0.15 * nth, 0.45 + 0.15 * nth) : undefined;
  const odds = `1/${left}${isStack(card) ? '…' : ''}`;
  return (
    <>
      {!isLast && (
        <g className={d.request?.sticky ? 'unused' : undefined}>
          <When when={isRolled && d.moment('pick', 0.45 + 0.15 * nth)}>
            {(rolled) => (
              <g
                transform={rolled && card !== d.picked ? `rotate(-12 ${at.join(' ')})` : undefined}
              >
                <Die
                  at={at}
                  size={d.plan.die}
                  face={5 - nth}
                  hit={rolled && card === d.picked}
                  rolls={rolled ? undefined : rolls}
                />
              </g>
            )}
          </When>
        </g>
      )}
      <ExitLabel d={d} card={card} hasDie={!isLast}>
        {isLast ? t('rest') : odds}
      </ExitLabel>
    </>
  );
}

/** iptables: a list of rules that is read from the top, and a die for each endpoint. */
export function Ladder({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { own, entries } = d.setting;
  const read = own < 0 ? entries.reduce((sum, e) => sum + e.count, 0) : own + 1;
  const isLong = !d.bypasses && d.rungs.some((r) => r.thin > 0 && r.entry.index < read);
  return (
    <>
      <FindTitle d={d}>{isLong ? t('read', { rules: formatNumber(read) }) : t('ladder')}</FindTitle>
      <PickTitle d={d} mode="iptables" how="chance" />
      <Rungs d={d} />
      {d.exits.length > 1 &&
        d.exits.map((card, nth) => <Odds key={card.place} d={d} card={card} nth={nth} />)}
    </>
  );
}
