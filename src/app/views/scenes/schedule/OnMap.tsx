import { useEffect } from 'react';
import type { Layout } from '../../../base/graph/layout.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { useWhy } from '../../../base/stores/whyStore.ts';
import { arrivals } from './Flights.tsx';
import { Grouped } from './Grouped.tsx';
import { mapBoard } from './mapBoard.ts';
import { OnBoard } from './OnBoard.tsx';
import { SceneGroup } from './SceneGroup.tsx';
import type { ShowProps } from './Show.ts';
import { drawnKeys } from './Show.ts';
import { Tray } from './Tray.tsx';
import { LiveScene } from './LiveScene.tsx';

/** The font size of the grouped form, px, on a phone and on other maps. */
const SHEET_EM = { narrow: 12, wide: 14 };

function selector(ids: readonly string[]): string {
  return `.react-flow:has(.sched.on-map) :is(${ids.map((id) => `[data-id=${CSS.escape(id)}]`).join()})`;
}

/** Exempts the components that take part from the dimming, and hides the map's own copies of the Pods. */
function useSpotlight(p: ShowProps): void {
  const { first } = p.show;
  const pods = [...drawnKeys(p.show)].map((key) => `Pod/${key}`);
  const own = ['kube-scheduler', 'kube-apiserver'].map((binary) => `${first.scheduler}/${binary}`);
  const kubelets = arrivals(p).all.map((a) => `${a.node}/kubelet`);
  const rules = [
    `${selector(own)} { --dimmed: 1 }`,
    `${selector(kubelets)} { --dimmed: 1; background: var(--api); color: var(--on-fill) }`,
    `${selector(pods)} { --dimmed: 0 }`,
  ].join('');
  useEffect(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(rules);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    return () => {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((s) => s !== sheet);
    };
  }, [rules]);
}

/** The scene on the map's cards, or in the grouped form over them where they are too small. */
export function OnMap({ l, ...p }: ShowProps & { l: Layout }) {
  useSpotlight(p);
  const covered = useView((s) => s.presenting);
  // The open table uses the map for its own walk.
  if (useWhy((s) => s.subject !== undefined) || covered) return null;
  const board = mapBoard(p.show, l);
  const fontSize = board?.em ?? SHEET_EM[l.narrow ? 'narrow' : 'wide'];
  const style = { width: l.width, height: l.height, fontSize };
  return (
    <LiveScene {...p}>
      <SceneGroup {...p} className={board ? 'on-map' : 'sheet'} style={style}>
        {board ? (
          <OnBoard {...p} board={board} />
        ) : (
          <Grouped {...p} width={l.width} em={fontSize} head={<Tray {...p} />} />
        )}
      </SceneGroup>
    </LiveScene>
  );
}
