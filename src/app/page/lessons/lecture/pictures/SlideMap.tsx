import { Fragment, useLayoutEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { Layout } from '../../../../base/graph/layout.ts';
import { stationOf } from '../../../../base/graph/stations.ts';
import { useCluster } from '../../../../base/stores/clusterStore.ts';
import { binaryOf, machineOf } from '../../../../base/story/actors.ts';
import type { Hop } from '../../../../base/story/Hop.ts';
import { StillMap } from '../../../../panels/canvas/StillMap.tsx';
import { useLayout } from '../../../../panels/canvas/useLayout.ts';
import { waysOf } from '../../../../panels/canvas/useLitWays.ts';
import type { Remarks } from './Remarks.ts';
import { flagText, SlideHop } from './SlideHop.tsx';
import './slideMap.css';

interface Props {
  /** The parts that are drawn in full, and those that are lit. */
  readonly parts: readonly string[];
  readonly light: readonly string[];
  readonly remarks: Remarks;
  readonly hop: Hop | undefined;
  /** The command line that has caused the hop. */
  readonly command: string | undefined;
  /** Does not show who leads, which could answer an open question. */
  readonly hidesRoles: boolean;
  readonly width: number;
  readonly height: number;
}

/** The map is laid out this small and then enlarged. Its wide form needs the width, and a worker's runtime the height. */
const LEAST = { width: 560, height: 323 };
const REMARKS_H = 52;
const NO_MACHINES = { controlPlanes: [{ name: 'cp-1' }], workers: [] };

/** The add-ons that run as Pods, which the map leaves out: their names, and how those of their Pods begin. */
const ADD_ONS: Readonly<Record<string, { readonly name: string; readonly pods: string }>> = {
  coredns: { name: 'CoreDNS', pods: 'coredns-' },
  ingress: { name: 'Ingress', pods: 'ingress-nginx-controller-' },
};

/** Tags the machines that run the named add-ons. */
function AddOns({ l, named }: { l: Layout; named: readonly string[] }) {
  const pods = [...useCluster((s) => s.pods).values()];
  return [...l.places.values()].map(({ name, x, y, w, h, controlPlane }) => {
    const own = Object.entries(ADD_ONS).filter(
      ([id, addOn]) =>
        named.includes(id) && pods.some((p) => p.node === name && p.name.startsWith(addOn.pods)),
    );
    const cni = !controlPlane && named.includes('cni') && stationOf(l, `${name}/cni`);
    return (
      <div key={name} className="add-ons">
        <p style={{ left: x + w - 4, top: y + (controlPlane ? 3 : 14) }}>
          {own.map(([id, addOn]) => (
            <b key={id} data-of={id}>
              {addOn.name}
            </b>
          ))}
        </p>
        {cni && (
          <b data-of="cni" style={{ left: cni.lineX, top: y + h + 5 }}>
            CNI
          </b>
        )}
      </div>
    );
  });
}

/** Marks each component as lit or pale. React would overwrite a class when the component's state changes. */
function markParts(map: HTMLElement, { parts, light, hop }: Props, l: Layout): void {
  const ends = waysOf(l, hop).pairs.flatMap(({ from, to }) => [from, to]);
  const bandOf = (id: string): string => {
    const place = l.places.get(machineOf(id));
    return place ? (place.controlPlane ? 'control-plane' : 'workers') : '';
  };
  for (const element of map.querySelectorAll<HTMLElement>('[data-actor]')) {
    const id = element.dataset['actor']!;
    const isLit = hop ? ends.includes(id) : light.includes(binaryOf(id));
    const isNamed = parts.includes(binaryOf(id)) || light.includes(bandOf(id));
    element.dataset['look'] = isLit ? 'lit' : isNamed && !hop ? 'plain' : 'pale';
  }
}

/** The name that a part has on the map. */
function PartName({ part }: { part: string }) {
  const { t } = useTranslation('canvas');
  const names: Readonly<Record<string, string>> = {
    containerd: t('runtime'),
    cni: 'CNI',
    'kube-scheduler': t('short.kube-scheduler'),
    'kube-controller-manager': t('short.kube-controller-manager'),
    ...Object.fromEntries(Object.entries(ADD_ONS).map(([id, { name }]) => [id, name])),
  };
  return <b data-of={part}>{Object.hasOwn(names, part) ? names[part] : part}</b>;
}

/** A hop in one line: its sender, its message and its receiver. kubectl is named with its command. */
function HopLine({ hop, command }: { hop: Hop; command: string | undefined }) {
  const [first, second] = hop.pairs;
  const isRelayed = second?.from === first!.to;
  const parts = [first!.from, first!.to, ...(isRelayed ? [second.to] : [])].map(binaryOf);
  const { note = '' } = hop.params;
  const text = [flagText(hop), hop.code === 'request.status' && note].filter(Boolean).join(': ');
  return (
    <li>
      {command && parts[0] === 'kubectl' ? (
        <b data-of="kubectl" className="cut">
          {command}
        </b>
      ) : (
        <PartName part={parts[0]!} />
      )}
      {first!.from !== first!.to &&
        [...parts.slice(1).entries()].map(([i, part]) => (
          <Fragment key={i}>
            <span className="hop-arrow">{isRelayed ? '' : text}</span>
            <PartName part={part} />
          </Fragment>
        ))}
    </li>
  );
}

/** The page's map at the size of a lecture. What the step does not mention is pale. */
export function SlideMap(props: Props) {
  const { t } = useTranslation('canvas');
  const { parts, light, remarks, hop, command, hidesRoles, width } = props;
  const hasLine = hop !== undefined || remarks.size > 0;
  const height = props.height - (hasLine ? REMARKS_H : 0);
  const zoom = Math.min(width / LEAST.width, height / LEAST.height);
  const room = {
    width: Math.round(width / zoom),
    height: Math.round(height / zoom),
    details: false,
  };
  const l = useLayout(NO_MACHINES, 'card', room);
  const map = useRef<HTMLDivElement>(null);
  // Components may come with any change of the cluster.
  useCluster((s) => s.components);
  useLayoutEffect(() => markParts(map.current!, props, l));
  return (
    <figure
      className="slide-map"
      aria-label={t('cluster')}
      data-light={(hop ? 'hop' : light.join(' ')) || undefined}
      data-hides-roles={hidesRoles || undefined}
      style={{ width }}
    >
      <div style={{ height }} aria-hidden={hidesRoles} ref={map}>
        <div style={{ scale: String(Math.min(width / l.width, height / l.height)) }}>
          <StillMap layout={l}>
            <AddOns l={l} named={[...parts, ...light]} />
            {hop && <SlideHop l={l} hop={hop} />}
          </StillMap>
        </div>
      </div>
      {hasLine && (
        <ul className="part-remarks" style={{ height: REMARKS_H }}>
          {hop ? (
            <HopLine hop={hop} command={command} />
          ) : (
            [...remarks].map(([part, remark]) => (
              <li key={part}>
                <PartName part={part} /> {remark}
              </li>
            ))
          )}
        </ul>
      )}
    </figure>
  );
}
