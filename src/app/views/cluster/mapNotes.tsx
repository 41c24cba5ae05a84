import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import type { Layout } from '../../base/graph/layout.ts';
import { stationOf } from '../../base/graph/stations.ts';
import { textWidth } from '../../base/kit/textWidth.ts';
import { binaryOf } from '../../base/story/actors.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { flagText } from './StillHop.tsx';
import type { MapFacts } from '../../panels/canvas/facts/readMap.ts';

/** The add-ons that run as Pods, which the map leaves out: their names, and how those of their Pods begin. */
const ADD_ONS: Readonly<Record<string, { readonly name: string; readonly pods: string }>> = {
  coredns: { name: 'CoreDNS', pods: 'coredns-' },
  ingress: { name: 'Ingress', pods: 'ingress-nginx-controller-' },
};

/** On an upright map a worker's tags follow its name: the room for its mark and the gaps, and the name's font size, px. */
const BEFORE_NAME = 28;
const NAME_SIZE = 13;

/** Tags the machines that run the named add-ons. */
export function AddOns({ map, l, named }: { map: MapFacts; l: Layout; named: readonly string[] }) {
  return [...l.places.values()].map(({ name, x, y, w, h, controlPlane }) => {
    const own = Object.entries(ADD_ONS).filter(
      ([id, addOn]) =>
        named.includes(id) &&
        map.machines[name]?.pods.some(({ row }) => row.name.startsWith(addOn.pods)),
    );
    const cni = !controlPlane && named.includes('cni') && stationOf(l, `${name}/cni`);
    const isStacked = l.narrow && (controlPlane || l.packing !== undefined);
    const upright = controlPlane
      ? { left: x + w - 4, top: y - 14 }
      : { left: x + BEFORE_NAME + textWidth(name, NAME_SIZE), top: y + 3, translate: '0' };
    return (
      <div key={name} className="add-ons">
        <p
          className={isStacked && !controlPlane ? 'beside-name' : undefined}
          style={isStacked ? upright : { left: x + w - 4, top: y + (controlPlane ? 3 : 14) }}
        >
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

/** The name that a part has on the map. */
export function PartName({ part }: { part: string }) {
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
export function HopLine({ hop, command }: { hop: Hop; command: string | undefined }) {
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
            <span className="hop-arrow" data-failed={hop.failed || undefined}>
              {isRelayed ? '' : text}
            </span>
            <PartName part={part} />
          </Fragment>
        ))}
    </li>
  );
}
