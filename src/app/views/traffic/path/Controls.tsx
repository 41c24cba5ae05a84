import { Popover } from 'radix-ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { PathRule } from '../../../../protocol/requestPath.ts';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import type { Drawing } from './drawing.ts';
import type { Box } from './geometry.ts';
import { boxAround, cardBox, FRAME, HUB } from './geometry.ts';
import { isStack } from './layout.ts';
import { memoByValue } from './memoByValue.ts';
import type { PathProps } from './PathProps.ts';
import { CLIENT_BOX, plateBox, policyBox } from './places.ts';
import { ruleSpots } from './ruleSpots.ts';
import { termSpots } from './termSpots.ts';

const percent = (part: number, whole: number): string => `${((100 * part) / whole).toFixed(2)}%`;

/** Lays a control over a part of the picture. */
function Over({ box, children }: { box: Box; children: ReactNode }) {
  const style = {
    left: percent(box.x - FRAME.x, FRAME.width),
    top: percent(box.y - FRAME.y, FRAME.height),
    width: percent(box.width, FRAME.width),
    height: percent(box.height, FRAME.height),
  };
  return (
    <span className="path-over" style={style}>
      {children}
    </span>
  );
}

interface SpotProps {
  readonly id: string;
  readonly box: Box;
  readonly label: string;
  readonly children: ReactNode;
}

/** A part of the picture that opens a popover. */
function Spot({ id, box, label, children }: SpotProps) {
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
            className="path-rule"
            aria-label={label}
            data-id="path/rule"
            side="top"
            sideOffset={8}
            collisionPadding={12}
          >
            {children}
          </Popover.Content>
        </Popover.Portal>
      </Popover.Root>
    </Over>
  );
}

function RuleText({ rule }: { rule: PathRule }) {
  const { t } = useTranslation('rules');
  return (
    <>
      <small>{rule.place}</small>
      <pre>{rule.text}</pre>
      {rule.says && <p>{t(rule.says.id, rule.says.params)}</p>}
    </>
  );
}

const RuleSpot = memoByValue(function RuleSpot({
  rule,
  ...spot
}: Omit<SpotProps, 'children'> & { rule: PathRule }) {
  return (
    <Spot {...spot}>
      <RuleText rule={rule} />
    </Spot>
  );
});

const TermSpot = memoByValue(function TermSpot({ id, box }: Pick<SpotProps, 'id' | 'box'>) {
  const { t } = useTranslation('path');
  return (
    <Spot id={id} box={box} label={t('open.term', { name: t(`term.${id}`) })}>
      <b>{t(`term.${id}`)}</b>
      <p>{t(`term.${id}.text`)}</p>
    </Spot>
  );
});

function Menus({ d, menus }: { d: Drawing; menus: PathProps['menus'] }) {
  const { t } = useTranslation('path');
  const { client, service, scheduler } = d.setting;
  const dial = scheduler === '' ? undefined : boxAround([HUB[0] - 4, 446], 140, 60);
  const all = [
    { id: 'client', box: CLIENT_BOX, name: client.at === 'outside' ? t('browser') : client.name },
    { id: 'service', box: plateBox(d.setting), name: service.name },
    { id: 'policy', box: policyBox(d), name: service.local ? 'Local' : 'Cluster' },
    { id: 'scheduler', box: dial, name: scheduler },
  ] as const;
  return all.map(({ id, box, name }) => {
    const entries = menus?.[id];
    if (!box || !entries) return null;
    return (
      <Over key={id} box={box}>
        <LazyMenu
          name={t(`menu.${id}`, { name })}
          dataId={`path/${id}`}
          className="path-spot"
          entries={entries}
        >
          {null}
        </LazyMenu>
      </Over>
    );
  });
}

/** The buttons over the picture: menus, terms, rules and backends. */
export function Controls({
  d,
  menus,
  onBackend,
}: { d: Drawing } & Pick<PathProps, 'menus' | 'onBackend'>) {
  const { t } = useTranslation('path');
  const pods = d.cards.filter((card) => !isStack(card));
  return (
    <>
      <Menus d={d} menus={menus} />
      {termSpots(d).map(({ id, box }) => (
        <TermSpot key={id} id={id} box={box} />
      ))}
      {ruleSpots(d).map(({ kind, name, box, rule }) => {
        const label = t(`open.${kind}`, { name });
        return <RuleSpot key={label} id={kind} box={box} label={label} rule={rule} />;
      })}
      {onBackend &&
        pods.map(({ members, y }) => {
          const backend = d.setting.backends[members[0]!]!;
          const label = t('open.backend', { name: backend.name });
          return (
            <Over key={y} box={cardBox(y)}>
              <button
                type="button"
                className="path-spot"
                aria-label={label}
                title={label}
                data-id={`path/backend/${backend.name}`}
                onClick={() => onBackend(backend)}
              />
            </Over>
          );
        })}
    </>
  );
}
