import type { KeyboardEvent, MouseEvent } from 'react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { DotField, DotTile } from '../../base/graph/dotField.ts';
import { dotField } from '../../base/graph/dotField.ts';
import { podDot } from '../../base/graph/podMark.ts';
import { paintMark } from '../../base/kit/paintMark.ts';
import { colour, forgetColours } from '../../base/kit/colours.ts';
import { shortName } from '../../base/kit/shortName.ts';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { select, useView } from '../../base/stores/viewStore.ts';
import { Button } from '../../base/kit/Button.tsx';
import { FateDots } from './FateDots.tsx';
import { nodeStatus } from './nodeStatus.ts';
import { usePodName } from './drawing/usePodName.ts';

const MARGIN = 16;
const HEAD = 48;
const NONE: readonly string[] = [];

/** Minimum edge length at which a square shows its machine's name. */
const NAMED = 64;
/** Distance between two dots, px. */
const STEP_MIN = 5;
const STEP_MAX = 14;

/** Returns the largest spacing at which `count` dots fit into a box, and the dots per row. */
function gridOf(count: number, width: number, height: number) {
  let step = STEP_MAX;
  const fits = (): boolean => Math.floor(width / step) * Math.floor(height / step) >= count;
  while (step > STEP_MIN && !fits()) step--;
  return { step, across: Math.max(1, Math.floor(width / step)) };
}

function paintTile(g: CanvasRenderingContext2D, t: DotTile, size: number): void {
  const { nodes, podsOn, pods } = readCluster();
  const node = nodes[t.name];
  const bad = node?.status === 'NotReady' || node?.status === 'Unknown';
  g.fillStyle = colour('panel');
  g.strokeStyle = colour(bad ? 'fail' : 'line-2');
  g.lineWidth = bad ? 2 : 1;
  g.setLineDash(bad ? [3, 2] : []);
  g.beginPath();
  g.roundRect(t.x + 0.5, t.y + 0.5, size, size, 3);
  g.fill();
  g.stroke();
  g.setLineDash([]);
  const uids = podsOn[t.name] ?? NONE;
  const head = size < NAMED ? 0 : 20;
  if (head > 0) {
    g.fillStyle = colour(bad ? 'fail' : 'ink-1');
    g.fillText(shortName(t.name, Math.floor(size / 8)), t.x + 6, t.y + 15);
  }
  const { step, across } = gridOf(uids.length, size - 2, size - head - 2);
  const late: (() => void)[] = [];
  uids.slice(0, across * Math.floor((size - head - 2) / step)).forEach((uid, i) => {
    const pod = pods.get(uid);
    if (!pod) return;
    const x = t.x + 1 + (i % across) * step + step / 2;
    const y = t.y + head + 1 + Math.floor(i / across) * step + step / 2;
    const draw = (): void => paintMark(g, podDot(pod), { x, y, size: step * 2.2 });
    if (pod.class === 'failed') late.push(draw);
    else draw();
  });
  for (const f of late) f();
}

function paintField(g: CanvasRenderingContext2D, f: DotField, ratio: number, noZone: string): void {
  g.setTransform(ratio, 0, 0, ratio, 0, 0);
  g.clearRect(0, 0, g.canvas.width, g.canvas.height);
  g.fillStyle = colour('ink-1');
  g.font = '600 13px "Kubarium Sans", sans-serif';
  for (const z of f.zones) g.fillText(`${z.zone || noZone}  ${z.count}`, z.x, 13);
  g.font = '600 12px "Kubarium Sans", sans-serif';
  for (const t of f.tiles) paintTile(g, t, f.pitch - 4);
}

/** Sizes the canvas to its container and redraws it when rows change, once per frame. */
function useField(f: DotField, width: number, height: number) {
  const noZone = useTranslation('canvas').t('noZone');
  const ref = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    const el = ref.current;
    const g = el?.getContext('2d');
    if (!el || !g) return;
    const ratio = window.devicePixelRatio;
    el.width = width * ratio;
    el.height = height * ratio;
    let asked = 0;
    const draw = (): void => {
      asked = 0;
      paintField(g, f, ratio, noZone);
    };
    const ask = (): void => {
      asked ||= requestAnimationFrame(draw);
    };
    const stop = useCluster.subscribe((now, was) => {
      if (now.pods !== was.pods || now.nodes !== was.nodes) ask();
    });
    const themed = new MutationObserver(() => {
      forgetColours();
      ask();
    });
    themed.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    ask();
    return () => {
      cancelAnimationFrame(asked);
      stop();
      themed.disconnect();
    };
  }, [f, width, height, noZone]);
  return ref;
}

/** Lists the focused node's Pods for screen readers. */
function FocusedPods({ node }: { node: string }) {
  const { t } = useTranslation('canvas');
  const uids = useCluster((s) => s.podsOn[node] ?? NONE);
  const name = usePodName();
  const { pods } = readCluster();
  return (
    <ul className="sr" aria-label={t('podsOf', { node })}>
      {uids.map((uid) => {
        const p = pods.get(uid);
        return p && <li key={uid} data-id={`Pod/${p.namespace}/${p.name}`} aria-label={name(p)} />;
      })}
    </ul>
  );
}

/**
 * Renders thousands of Pods on one canvas, with a square per machine and a dot per Pod. Arrow keys
 * move between nodes.
 */
export function DotMap({ width, height }: { width: number; height: number }) {
  const { t } = useTranslation('canvas');
  const names = useCluster((s) => s.machines);
  const selected = useView((s) => s.selected);
  const [at, setAt] = useState(0);
  const w = width - 2 * MARGIN;
  const h = height - HEAD - MARGIN;
  const field = useMemo(() => {
    const { nodes } = readCluster();
    return dotField(
      names.map((name) => ({ name, zone: nodes[name]?.zone ?? '' })),
      w,
      h,
    );
  }, [names, w, h]);
  const canvas = useField(field, w, h);
  const focused = field.tiles[at];
  const chosen = field.tiles.find((x) => `Node/${x.name}` === selected);
  const onClick = (e: MouseEvent<HTMLElement>): void => {
    const box = e.currentTarget.getBoundingClientRect();
    const x = e.clientX - box.left;
    const y = e.clientY - box.top;
    const i = field.tiles.findIndex(
      (c) => x >= c.x && x < c.x + field.pitch && y >= c.y && y < c.y + field.pitch,
    );
    if (i < 0) return;
    setAt(i);
    select(`Node/${field.tiles[i]!.name}`);
  };
  const onKeyDown = (e: KeyboardEvent<HTMLElement>): void => {
    const step = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: 10, ArrowUp: -10 }[e.key];
    if (e.key === 'Enter' && focused) select(`Node/${focused.name}`);
    if (step === undefined) return;
    e.preventDefault();
    setAt(Math.min(Math.max(at + step, 0), field.tiles.length - 1));
  };
  const node = focused && readCluster().nodes[focused.name];
  return (
    <div className="dotmap" style={{ left: MARGIN, top: HEAD, width: w, height: h }}>
      <canvas ref={canvas} style={{ width: w, height: h }} aria-hidden="true" />
      <FateDots field={field} width={w} height={h} />
      <Button
        look="plain"
        className="field"
        aria-label={t('field')}
        onClick={onClick}
        onKeyDown={onKeyDown}
      />
      {chosen && (
        <i
          className="chosen"
          style={{ left: chosen.x, top: chosen.y, width: field.pitch, height: field.pitch }}
        />
      )}
      <ul className="sr" aria-label={t('nodes')}>
        {names.map((name) => {
          const n = readCluster().nodes[name];
          const status = n ? nodeStatus(n) : t('booting');
          return (
            <li key={name} data-id={`Node/${name}`} aria-label={t('nodeItem', { name, status })} />
          );
        })}
      </ul>
      {focused && <FocusedPods node={focused.name} />}
      {focused && node && (
        <span className="tip" style={{ left: focused.x, top: focused.y + field.pitch }}>
          {focused.name} · {nodeStatus(node)}
        </span>
      )}
    </div>
  );
}
