import { memo, use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Rect } from '../../../base/kit/geometry.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import type { Layout } from '../../../base/graph/layout.ts';
import type { Interior } from '../../../base/graph/stations.ts';
import { isFolded } from '../../../base/graph/stations.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { ModeMark } from '../../../base/kit/ModeMark.tsx';
import { isAgentDrawn, programAt } from './isAgentDrawn.ts';
import { MapButton } from './MapButton.tsx';
import { MapControls } from './MapControls.ts';
import type { MachineProps } from './MachineProps.ts';
import type { ProgramFacts } from '../facts/readMap.ts';

const BINARIES = ['kubelet', 'kube-proxy', 'containerd'];
/** A station of this width has no text. */
const DOT_W = 10;

interface AgentProps {
  readonly machine: string;
  readonly binary: string;
  readonly program: ProgramFacts | undefined;
  readonly isSelected: boolean;
  readonly layout: Layout;
  readonly box: Rect;
}

const Agent = memo(function Agent({
  machine,
  binary,
  program,
  isSelected,
  layout,
  box,
}: AgentProps) {
  const { t } = useTranslation('canvas');
  const controls = use(MapControls);
  const id = `${machine}/${binary}`;
  const { state, symptom, mode = '' } = program ?? {};
  const word = state ? t(`state.${state}`) : t('booting');
  const said = [word, mode].filter(Boolean).join(', ');
  const runtime = binary === 'containerd';
  const text = runtime ? t(layout.packing ? 'runtime.short' : 'runtime') : mode || binary;
  const dot = box.w <= DOT_W;
  const classes = [runtime ? 'runtime' : 'port', dot ? 'spot-only' : '', `b-${binary}`, state];
  return (
    <li
      className={`${classes.join(' ')} ${isSelected ? 'sel' : ''} ${symptom ? 'stuck' : ''}`}
      style={rectStyle(box)}
      data-id={id}
      data-actor={id}
      aria-label={state ? t('componentItem', { binary, machine, state: said }) : binary}
      title={symptom && t(`symptom.${symptom.kind}`)}
    >
      <MapButton
        data-part={binary}
        translate={runtime ? undefined : 'no'}
        title={dot || !controls || layout.apiOnly ? text : t('menu.hint')}
        onClick={() => controls?.select(id)}
      >
        {!dot && state === 'down' && <Mark name="c-down" size={12} />}
        {!dot && state !== 'down' && mode !== '' && <ModeMark mode={mode} size={10} />}
        {!dot && text}
      </MapButton>
    </li>
  );
});

/** A machine's kubelet, kube-proxy and container runtime. */
export function Agents({
  machine,
  card,
  layout,
  stations,
}: MachineProps & Pick<Interior, 'stations'>) {
  const { t } = useTranslation('canvas');
  return (
    <ul className="ports" aria-label={t('agentsOf', { node: card.name })}>
      {BINARIES.map((station) => {
        const [box, binary] = [stations[station], programAt(machine, station)];
        const id = `${card.name}/${binary}`;
        if (!box || !isAgentDrawn(machine, station, isFolded(layout, id))) return null;
        return (
          <Agent
            key={binary}
            machine={card.name}
            program={machine.programs[binary]}
            isSelected={machine.selected === id}
            {...{ binary, layout, box }}
          />
        );
      })}
    </ul>
  );
}
