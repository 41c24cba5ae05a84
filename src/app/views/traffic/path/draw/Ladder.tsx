import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import type { Exit } from '../layout.ts';
import { isStack } from '../layout.ts';
import { eligibleCount } from '../steps.ts';
import type { Drawn } from './marks.tsx';
import { At, Die, Label } from './marks.tsx';
import { Rungs } from './Rungs.tsx';
import { ExitLabel, FindTitle, PickTitle } from './titles.tsx';

/** The rule of one endpoint: a die with its odds, or none for the last rule. */
function Odds({ d, card, nth }: Drawn & { card: Exit; nth: number }) {
  const { t } = useTranslation('path');
  const at = d.onExit(d.plan.dice, card.slot);
  const left = eligibleCount(d.setting) - card.members[0]!;
  const isLast = left === 1 && !isStack(card);
  const isRolled = card.slot <= (d.picked?.slot ?? -1) && !d.request?.sticky;
  const rolls = isRolled ? d.timing('pick', 0.15 * nth, 0.45 + 0.15 * nth) : undefined;
  const odds = isStack(card) ? '…' : `1/${left}`;
  return (
    <>
      {!isLast && (
        <g className={d.request?.sticky ? 'unused' : undefined}>
          <At when={isRolled && d.moment('pick', 0.45 + 0.15 * nth)}>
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
          </At>
        </g>
      )}
      <ExitLabel d={d} card={card}>
        {isLast ? t('rest') : odds}
      </ExitLabel>
    </>
  );
}

/** The number of rolls that missed before the picked one, when some of them have no die. */
function Misses({ d }: Drawn) {
  const { t } = useTranslation('path');
  const missed = d.picked?.members[0] ?? 0;
  const drawn = d.exits.filter((card) => card.slot < (d.picked?.slot ?? 0)).length;
  if (missed <= drawn || d.request?.sticky || !d.plan.large) return null;
  return (
    <At when={d.moment('pick', 0.2)}>
      {(rolled) =>
        rolled && (
          <Label at={[d.plan.dice, 502]} look="centre heavy" size={15} max={110}>
            {t('missed', { missed: formatNumber(missed) })}
          </Label>
        )
      }
    </At>
  );
}

/** iptables: a list of rules that is read from the top, and a die for each endpoint. */
export function Ladder({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { own } = d.setting;
  const isLong = d.rungs.some((r) => r.thin > 0 && r.entry.index < own);
  return (
    <>
      <FindTitle d={d}>
        {isLong ? t('read', { rules: formatNumber(own + 1) }) : t('ladder')}
      </FindTitle>
      <PickTitle d={d} mode="iptables" how="chance" />
      <Rungs d={d} />
      <Misses d={d} />
      {d.exits.length > 1 &&
        d.exits.map((card, nth) => <Odds key={card.place} d={d} card={card} nth={nth} />)}
    </>
  );
}
