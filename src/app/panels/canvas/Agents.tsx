import { useTranslation } from 'react-i18next';
import type { Rect } from '../../base/kit/geometry.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import type { Layout, Place } from '../../base/graph/layout.ts';
import type { Interior } from '../../base/graph/stations.ts';
import { isFolded } from '../../base/graph/stations.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { ModeMark } from '../../base/kit/ModeMark.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { runningModes } from '../../base/stores/runningModes.ts';
import { can } from '../../base/stores/permissions.ts';
import { select, useView } from '../../base/stores/viewStore.ts';
import { isAgentDrawn } from './isAgentDrawn.ts';
import { MapButton } from './MapButton.tsx';

const BINARIES = ['kubelet', 'kube-proxy', 'containerd'];
/** A station of this width has no text. */
const DOT_W = 10;

interface AgentProps {
  readonly place: Place;
  readonly layout: Layout;
  readonly binary: string;
  readonly box: Rect;
}

function Agent({ place, layout, binary, box }: AgentProps) {
  const { t } = useTranslation('canvas');
  const machine = place.name;
  const id = `${machine}/${binary}`;
  const folded = isFolded(layout, id);
  const drawn = useCluster((s) => isAgentDrawn(s, id, folded));
  const state = useCluster((s) => s.components[id]?.state);
  const symptom = useCluster((s) => s.components[id]?.symptom?.kind);
  // The mode is written only while the nodes have different ones.
  const mode = useCluster((s) =>
    binary === 'kube-proxy' && runningModes(s).includes(',')
      ? (s.components[id]?.detail ?? '')
      : '',
  );
  const selected = useView((s) => s.selected === id);
  if (!drawn) return null;
  const word = state ? t(`state.${state}`) : t('booting');
  const said = [word, mode].filter(Boolean).join(', ');
  const runtime = binary === 'containerd';
  const text = runtime ? t(layout.packing ? 'runtime.short' : 'runtime') : mode || binary;
  const dot = box.w <= DOT_W;
  const classes = [runtime ? 'runtime' : 'port', dot ? 'spot-only' : '', `b-${binary}`, state];
  return (
    <li
      className={`${classes.join(' ')} ${selected ? 'sel' : ''} ${symptom ? 'stuck' : ''}`}
      style={rectStyle(box)}
      data-id={id}
      data-actor={id}
      aria-label={state ? t('componentItem', { binary, machine, state: said }) : binary}
      title={symptom && t(`symptom.${symptom}`)}
    >
      <MapButton
        data-part={binary}
        translate={runtime ? undefined : 'no'}
        title={dot || !can('change') ? text : t('menu.hint')}
        onClick={() => select(id)}
      >
        {!dot && state === 'down' && <Mark name="c-down" size={12} />}
        {!dot && state !== 'down' && mode !== '' && <ModeMark mode={mode} size={10} />}
        {!dot && text}
      </MapButton>
    </li>
  );
}

/** A machine's kubelet, kube-proxy and container runtime. */
export function Agents({
  place,
  layout,
  stations,
}: {
  place: Place;
  layout: Layout;
  stations: Interior['stations'];
}) {
  const { t } = useTranslation('canvas');
  return (
    <ul className="ports" aria-label={t('agentsOf', { node: place.name })}>
      {BINARIES.map((binary) => {
        const box = stations[binary];
        return (
          box && <Agent key={binary} place={place} layout={layout} binary={binary} box={box} />
        );
      })}
    </ul>
  );
}
