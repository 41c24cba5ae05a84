import { Check } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Amounts } from '../../../../engine/scheduler/why/Finding.ts';
import { amountText, resourceName } from './amountText.ts';

/** The share of the width that a tray has when a request sticks out. A larger excess has a break mark. */
const TRAY_SHARE = { most: 0.75, least: 0.35 };
/** A smaller request has its label beside it, if there is room. */
const LABELLED_SHARE_MIN = 0.22;

interface Props {
  readonly resource: string;
  readonly amounts: Amounts;
}

/** A node's resource as a tray, with what is taken and what the Pod asks for. An excess sticks out. */
export function RoomTray({ resource, amounts }: Props) {
  const { t } = useTranslation('schedule');
  const { has, taken, asks } = amounts;
  const short = taken + asks - has;
  const scaled = Math.min(Math.max(taken + asks, has / TRAY_SHARE.most), has / TRAY_SHARE.least);
  const whole = short > 0 ? scaled || asks : has;
  const percent = (n: number): string => `${Math.min(100, (100 * n) / whole)}%`;
  const text = (n: number): string => amountText(resource, n);
  const free = {
    free: text(Math.max(0, has - taken)),
    has: text(has),
    name: resourceName(resource),
  };
  const inside = asks / whole >= LABELLED_SHARE_MIN || (taken + asks) / whole > 0.5;
  const sort = ['cpu', 'memory', 'pods'].includes(resource) ? `.${resource}` : '';
  return (
    <>
      <div className="sched-room">
        {has > 0 && <i className="has" style={{ width: percent(has) }} />}
        <div className="parts">
          <span className="taken" style={{ width: percent(taken) }}>
            <span>{t('taken', { amount: text(taken) })}</span>
          </span>
          {asks > 0 && <span className="asks" style={{ width: percent(asks) }} />}
          {short > 0 && (
            <i
              className={taken + asks > whole ? 'excess cut-short' : 'excess'}
              style={{ left: percent(has), width: percent(Math.min(short, whole - has)) }}
            />
          )}
          <b
            className={inside ? 'inside' : undefined}
            style={{ '--from': percent(taken), '--to': percent(taken + asks) }}
          >
            {asks > 0 ? t('asks', { amount: text(asks) }) : t('asksNothing')}
          </b>
        </div>
      </div>
      <p className="sched-line flex-row">
        {short <= 0 && <Check className="ok" />}
        <span>{t(has > 0 ? computedKey(`schedule:free${sort}`) : 'free.none', free)}</span>
        {short > 0 && <b className="short">{t('short', { amount: text(short) })}</b>}
      </p>
    </>
  );
}
