import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../base/kit/translate.ts';
import type { Rect } from '../../base/kit/geometry.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { componentMark, withoutQuorum } from '../../base/graph/componentMark.ts';
import { late } from '../../base/kit/late.tsx';
import { Mark } from '../../base/kit/Mark.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { can } from '../../base/stores/permissions.ts';
import { select, useView } from '../../base/stores/viewStore.ts';
import { MapButton } from './MapButton.tsx';

const Detail = late(async () => (await import('./Detail.tsx')).Detail);

interface Props {
  readonly machine: string;
  readonly binary: string;
  readonly box: Rect;
  /** Its role and counters are written out. */
  readonly counters: boolean;
}

/** A component of the control plane. */
export const StationBox = memo(function StationBox({ machine, binary, box, counters }: Props) {
  const { t } = useTranslation('canvas');
  const id = `${machine}/${binary}`;
  const state = useCluster((s) => s.components[id]?.state);
  const symptom = useCluster((s) => s.components[id]?.symptom?.kind);
  const selected = useView((s) => s.selected === id);
  const stuck = useCluster((s) => binary === 'etcd' && withoutQuorum(s.components));
  if (!state && !can('seeInside')) return null;
  const lost = stuck && state !== 'down';
  const word = lost ? t('state.noQuorum') : state ? t(`state.${state}`) : '';
  const usual = state ? componentMark(binary, state) : 'c-stand';
  const mark = symptom === 'crashing' ? 'crashloop' : lost ? 'e-noq' : usual;
  const wide = binary === 'etcd' || binary === 'kube-apiserver';
  const classes = [
    'comp',
    `b-${binary}`,
    wide ? 'wide' : 'half',
    wide && counters ? 'counters' : '',
    state ?? 'booting',
    lost || symptom ? 'stuck' : '',
    selected ? 'sel' : '',
  ];
  const name = state ? t('componentItem', { binary, machine, state: word }) : binary;
  return (
    <li
      className={classes.join(' ')}
      style={rectStyle(box)}
      data-id={id}
      data-actor={id}
      aria-label={name}
      title={symptom && t(`symptom.${symptom}`)}
    >
      <MapButton
        data-part={binary}
        title={can('change') ? `${word}\n${t('menu.hint')}` : word}
        onClick={() => select(id)}
      >
        <span className="t">
          <Mark name={mark} size={15} />
          <span className="name" translate={wide ? 'no' : undefined}>
            {wide ? binary : t(computedKey(`canvas:short.${binary}`))}
          </span>
          {binary === 'etcd' && (counters || (state === 'leader' && !lost)) && (
            <span className="role">{word}</span>
          )}
        </span>
        {counters && wide && <Detail id={id} />}
      </MapButton>
    </li>
  );
});
