import { Popover } from 'radix-ui';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { rectAround } from '../../../base/kit/geometry.ts';
import type { Drawing } from './drawing.ts';
import { isStack } from './layout.ts';
import { memoByValue } from './memoByValue.ts';
import { Over, Spot, SpotMenu } from './Over.tsx';
import type { PathProps } from './PathProps.ts';
import { cardBox, plateBox, policyBox } from './places.ts';
import { ruleSpots } from './ruleSpots.ts';
import { termSpots } from './termSpots.ts';
import type { PathBackend, PathRule } from '../../../../protocol/requestPath.ts';

function TermSpot({ id, box }: { id: string; box: Rect }) {
  const { t } = useTranslation('path');
  const label = t('open.term', { name: t(computedKey(`path:term.${id}`)) });
  return (
    <Over box={box}>
      <Popover.Root>
        <Popover.Trigger
          className="path-spot"
          aria-label={label}
          title={label}
          data-id={`path/${id}`}
        />
        <Popover.Portal>
          <Popover.Content
            className="surface floating path-term"
            aria-label={label}
            data-id="path/term"
            side="top"
            sideOffset={8}
            collisionPadding={12}
          >
            <b>{t(computedKey(`path:term.${id}`))}</b>
            <p>{t(computedKey(`path:term.${id}.text`))}</p>
          </Popover.Content>
        </Popover.Portal>
      </Popover.Root>
    </Over>
  );
}

function Menus({ d, menus }: { d: Drawing; menus: PathProps['menus'] }) {
  const { t } = useTranslation('path');
  const { client, service, scheduler } = d.setting;
  const [x, y] = d.plan.dial.hub;
  const dial = scheduler === '' ? undefined : rectAround([x - 4, y + 54], 120, 56);
  const caller = client.at === 'outside' ? t('browser') : client.name;
  const all = [
    { id: 'client', box: d.plan.client, name: caller },
    { id: 'service', box: plateBox(d), name: service.name },
    { id: 'policy', box: policyBox(d), name: service.local ? 'Local' : 'Cluster' },
    { id: 'scheduler', box: dial, name: scheduler },
  ] as const;
  return all.map(({ id, box, name }) => {
    const entries = menus?.[id];
    const label = t(`menu.${id}`, { name });
    return box && entries && <SpotMenu key={id} {...{ id, box, label, entries }} />;
  });
}

interface Props extends Pick<PathProps, 'menus'> {
  readonly d: Drawing;
  readonly onBackend: (backend: PathBackend) => void;
  readonly onRule: (rule: PathRule) => void;
  /** The rule whose text is open. */
  readonly openRule: PathRule | undefined;
}

function AllControls({ d, menus, onBackend, onRule, openRule }: Props) {
  const { t } = useTranslation('path');
  const pods = d.cards.filter((card) => !isStack(card));
  return (
    <>
      <Menus d={d} menus={menus} />
      {termSpots(d).map(({ id, box }) => (
        <TermSpot key={id} id={id} box={box} />
      ))}
      {ruleSpots(d).map(({ kind, name, box, rule }) => (
        <Spot
          key={`${kind} ${rule.text}`}
          data-id={`path/${kind}`}
          box={box}
          label={t(`open.${kind}`, { name })}
          aria-expanded={rule.text === openRule?.text}
          onClick={() => onRule(rule)}
        />
      ))}
      {pods.map((card) => {
        const backend = d.setting.backends[card.members[0]!]!;
        return (
          <Spot
            key={card.place}
            data-id={`path/backend/${backend.name}`}
            box={cardBox(d, card)}
            label={t('open.backend', { name: backend.name })}
            onClick={() => onBackend(backend)}
          />
        );
      })}
    </>
  );
}

/** The buttons over the large picture: menus, terms, rules and backends. */
export const PathControls = memoByValue(
  AllControls,
  ({ d, openRule }) => [d.setting, d.cards, d.masquerades, d.indexOf('stop'), openRule?.text],
  ({ menus }) => menus,
);
