import { useTranslation } from 'react-i18next';
import type { Level } from '../graph/layout.ts';
import { Mark } from '../kit/Mark.tsx';
import { proxyMark } from '../kit/proxyMark.ts';
import { useCluster } from '../stores/clusterStore.ts';
import { proxyModes } from '../stores/proxyModes.ts';
import { Meters } from './Meters.tsx';
import { useView } from '../stores/viewStore.ts';

interface PortProps {
  readonly id: string;
  readonly text: string;
  readonly kind: 'api' | 'data';
  /** A mode that other nodes do not have. */
  readonly mode?: string;
}

function Port({ id, text, kind, mode = '' }: PortProps) {
  const { t } = useTranslation('canvas');
  const state = useCluster((s) => s.components[id]?.state);
  const selected = useView((s) => s.selected === id);
  const select = useView((s) => s.select);
  const machine = id.slice(0, id.indexOf('/'));
  const binary = id.slice(machine.length + 1);
  const word = state ? t(`state.${state}`) : t('booting');
  const said = mode === '' ? word : `${word}, ${mode}`;
  const classes = ['port', kind, `b-${binary}`, state === 'down' ? 'down' : ''];
  return (
    <li
      className={`${classes.join(' ')} ${selected ? 'sel' : ''}`}
      data-id={id}
      data-actor={id}
      aria-label={state ? t('componentItem', { binary, machine, state: said }) : binary}
    >
      <button type="button" className="nopan" tabIndex={-1} onClick={() => select(id)}>
        {mode === '' ? (
          text
        ) : (
          <>
            <Mark name={proxyMark(mode)} size={10} /> {mode}
          </>
        )}
      </button>
    </li>
  );
}

/** The ports of a machine's kubelet and kube-proxy on the API line. */
export function ApiPorts({ name }: { name: string }) {
  const { t } = useTranslation('canvas');
  const kubelet = useCluster((s) => s.components[`${name}/kubelet`] !== undefined);
  const proxy = useCluster((s) => s.components[`${name}/kube-proxy`]?.detail);
  const differ = useCluster((s) => proxyModes(s).includes(','));
  return (
    <ul className="ports" aria-label={t('agentsOf', { node: name })}>
      {kubelet && <Port id={`${name}/kubelet`} text="kubelet" kind="api" />}
      {proxy !== undefined && (
        <Port id={`${name}/kube-proxy`} text="kube-proxy" kind="api" mode={differ ? proxy : ''} />
      )}
    </ul>
  );
}

/** Renders a worker's ports to the two networks and, on a full card, its meters. */
export function WorkerFacts({ name, level }: { name: string; level: Level }) {
  const cidr = useCluster((s) => s.nodes[name]?.podCIDR ?? '');
  return (
    <>
      <ApiPorts name={name} />
      {level === 'card' && (
        <>
          <span className="port data b-cni" data-actor={`${name}/cni`}>
            CNI {cidr}
          </span>
          <Meters node={name} />
        </>
      )}
    </>
  );
}
