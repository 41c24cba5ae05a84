import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { Mark } from '../../base/kit/Mark.tsx';
import type { MarkName } from '../../base/kit/marks.ts';
import type { MessageKind } from '../../base/stores/viewStore.ts';
import { toggleKind, useView } from '../../base/stores/viewStore.ts';
import { Button } from '../../base/kit/Button.tsx';

const KINDS: readonly (readonly [MessageKind, MarkName])[] = [
  ['writes', 'm-write'],
  ['reads', 'm-read'],
  ['watches', 'm-watch'],
  ['heartbeats', 'm-lease'],
  ['raft', 'm-app'],
  ['packets', 'p-ipt'],
];

function Entry({ kind, mark }: { kind: MessageKind; mark: MarkName }) {
  const { t } = useTranslation('canvas');
  const hidden = useView((s) => s.hidden[kind] === true);
  return (
    <Button
      look="plain"
      className={`nopan ${hidden ? 'hidden' : ''}`}
      aria-pressed={!hidden}
      onClick={() => toggleKind(kind)}
    >
      <Mark name={mark} />
      <span>{t(`kind.${kind}`)}</span>
    </Button>
  );
}

/** Renders the legend below the map: each entry shows or hides its kind of message. */
export const Legend = memo(function Legend({ usage }: { usage: boolean }) {
  const { t } = useTranslation('canvas');
  return (
    <fieldset className="legend" aria-label={t('messages')}>
      {KINDS.map(([kind, mark]) => (
        <Entry key={kind} kind={kind} mark={mark} />
      ))}
      {usage && (
        <span className="legend-usage" title={t('usage.hint')}>
          {t('usage')}
        </span>
      )}
    </fieldset>
  );
});
