import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import type { TextKeys } from '../../../base/kit/translate.ts';
import type { InsideContainer, PodInside } from '../../../../protocol/podInside.ts';
import { pxProperties } from '../../../base/kit/pxProperties.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import type { Workload } from '../../../base/stores/workloads.ts';
import { ContainerBox } from './ContainerBox.tsx';
import type { Plug } from './Plugs.tsx';
import { Plugs } from './Plugs.tsx';
import { PodHead } from './PodHead.tsx';
import { VolumeBox } from './VolumeBox.tsx';
import type { Wiring } from './wiring.ts';
import { GAP, PADDING, PATH_MAX, wire } from './wiring.ts';
import { podLook } from '../../../base/draw/things.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import './pod.css';
import './podParts.css';

/** The width of the Services beside the Pod, px. */
const PLUGS_W = 112;
/** Below this height the volumes stand beside the containers, if each column gets its width. */
const SHORT_H = 460;
const COLUMN_W = 260;

interface Parts {
  readonly pod: PodInside;
  readonly workload: Workload;
  readonly plugs: readonly Plug[];
  /** Without it, the containers are drawn empty. */
  readonly showsCauses: boolean;
}

/** Returns the key of the words on when a container starts. */
function orderOf(
  { role }: InsideContainer,
  i: number,
  all: readonly InsideContainer[],
): TextKeys['pod'] {
  if (role === 'init' || role === 'sidecar') return `order.${role}.${i === 0 ? 'first' : 'next'}`;
  if (role === 'ephemeral') return 'order.ephemeral';
  if (all.filter((c) => c.role === 'main').length > 1) return 'order.together';
  return i === 0 ? 'order.alone' : 'order.last';
}

const SPACING = pxProperties({ 'containers-gap': GAP, 'containers-padding': PADDING });

function Containers({
  pod,
  showsCauses,
  style,
}: Pick<Parts, 'pod' | 'showsCauses'> & { style?: CSSProperties }) {
  const { t } = useTranslation('pod');
  const all = pod.containers;
  const firstMain = all.findIndex((c) => c.role === 'main');
  return (
    <ol className="inside-containers" style={{ ...SPACING, ...style }} aria-label={t('containers')}>
      {all.map((c, i) => (
        <li key={c.name} className={i > 0 && i <= firstMain ? 'follows' : undefined}>
          <p className="inside-role side-text">
            <b>
              {firstMain > 0 && c.role !== 'ephemeral' && `${Math.min(i, firstMain) + 1} `}
              {t(all.length === 1 ? 'role.only' : `role.${c.role}`)}
            </b>{' '}
            · {t(orderOf(c, i, all))}
          </p>
          <ContainerBox pod={pod} container={c} showsCauses={showsCauses} />
        </li>
      ))}
    </ol>
  );
}

function OutsideLabel({ style }: { style?: CSSProperties }) {
  const { t } = useTranslation('pod');
  return (
    <p className="inside-outside-label side-text" style={style}>
      <span>
        <RichText text={t('outside')} />
      </span>
    </p>
  );
}

/** The grid's rows are the head, the containers, the paths, the inner volumes, the edge, a label, the outer volumes. */
function Wired({ pod, workload, plugs, showsCauses, wiring }: Parts & { wiring: Wiring }) {
  const { width, containers, tethers, boxes, innerRows, rows } = wiring;
  const edge = 4 + innerRows;
  const rowOf = (volume: string): number => {
    const { row } = boxes.get(volume)!;
    return row < innerRows ? 4 + row : 6 + row;
  };
  const columns = containers.map((w) => `${w}px`).join(' ');
  return (
    <div className="inside-wired" style={{ gridTemplateColumns: `${width}px auto` }}>
      <div {...podLook(pod, 'inside-frame')} style={{ gridRow: `1 / ${edge + 1}` }} />
      <PodHead pod={pod} workload={workload} />
      <Containers {...{ pod, showsCauses }} style={{ gridTemplateColumns: columns }} />
      <Plugs pod={pod} plugs={plugs} />
      <div className="inside-edge" style={{ gridRow: edge }} />
      {tethers.length > 0 && <div className="inside-paths" />}
      {rows > innerRows && <OutsideLabel style={{ gridRow: edge + 1 }} />}
      {tethers.map(({ x, path, volume }) => (
        <div
          key={x}
          className="inside-tether"
          style={{ marginLeft: x, gridRow: `3 / ${rowOf(volume)}` }}
          aria-hidden
        >
          <span className="inside-path surface" translate="no" title={path}>
            {path.length > PATH_MAX ? `…${path.slice(1 - PATH_MAX)}` : path}
          </span>
        </div>
      ))}
      {pod.volumes.map((v) => {
        const { x, w } = boxes.get(v.name)!;
        const place = { marginLeft: x, width: w, gridRow: rowOf(v.name) };
        return <VolumeBox key={v.name} volume={v} pod={pod} place={place} named />;
      })}
    </div>
  );
}

function Listed({ pod, workload, plugs, showsCauses, beside }: Parts & { beside: boolean }) {
  const list = (outside: boolean) => {
    const own = pod.volumes.filter((v) => v.outlivesPod === outside);
    return (
      own.length > 0 && (
        <div className={outside ? 'inside-volumes outside' : 'inside-volumes'}>
          {outside && <OutsideLabel />}
          {own.map((v) => (
            <VolumeBox key={v.name} volume={v} pod={pod} named={pod.containers.length > 1} />
          ))}
        </div>
      )
    );
  };
  return (
    <div className={beside ? 'inside-listed beside' : 'inside-listed'}>
      <div {...podLook(pod, 'inside-frame')}>
        <PodHead pod={pod} workload={workload} />
        <Containers {...{ pod, showsCauses }} />
        {list(false)}
      </div>
      <Plugs pod={pod} plugs={plugs} />
      {list(true)}
    </div>
  );
}

interface Props extends Parts {
  readonly box: Size;
  readonly columnWidth?: number;
}

/** Draws a Pod with tethers from its containers to its volumes where they fit, else as nested lists. */
export function Drawing({ box, columnWidth = COLUMN_W, ...parts }: Props) {
  const { pod, plugs } = parts;
  const { volumes } = pod;
  const columns = pod.containers.length + new Set(volumes.map((v) => v.outlivesPod)).size;
  const beside = box.height < SHORT_H && volumes.length > 0 && columns * columnWidth <= box.width;
  const width = box.width - (plugs.length > 0 ? PLUGS_W : 0);
  const wiring = beside ? undefined : wire(pod.containers, volumes, width);
  return (
    <div className="inside-drawing">
      {wiring ? <Wired {...parts} wiring={wiring} /> : <Listed {...parts} beside={beside} />}
    </div>
  );
}
