import { memo, use } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import { componentMark } from '../../../base/graph/componentMark.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { MapButton } from './MapButton.tsx';
import { MapControls } from './MapControls.ts';
import { Counters } from './lateParts.ts';
import type { ProgramFacts } from '../facts/readMap.ts';

interface Props {
  readonly machine: string;
  readonly binary: string;
  readonly program: ProgramFacts | undefined;
  readonly isSelected: boolean;
  readonly lacksQuorum: boolean;
  readonly hasMenu: boolean;
  readonly box: Rect;
  /** Its role and counters are written out. */
  readonly counters: boolean;
}

/** A component of the control plane. */
export const StationBox = memo(function StationBox(props: Props) {
  const { machine, binary, program, isSelected, lacksQuorum, hasMenu, box, counters } = props;
  const { t } = useTranslation('canvas');
  const controls = use(MapControls);
  const id = `${machine}/${binary}`;
  const state = program?.state;
  const symptom = program?.symptom?.kind;
  const lost = lacksQuorum && state !== 'down';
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
    isSelected ? 'sel' : '',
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
        title={controls && hasMenu ? `${word}\n${t('menu.hint')}` : word}
        onClick={() => controls?.select(id)}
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
        {counters && wide && <Counters counters={program?.counters} />}
      </MapButton>
    </li>
  );
});
