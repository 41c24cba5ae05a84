import { Minus, Plus, Power } from 'lucide-react';
import { memo, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { TextKeys } from '../../../base/kit/translate.ts';
import type { NodeField, ZoneSummary } from '../../../../protocol/overview.ts';
import { fateOf } from '../../../base/graph/walk.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { switchPower } from '../../../base/session/actions.ts';
import { useLatestAnswer } from '../../../base/session/useLatestAnswer.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useLargeView, zoomLargeView } from '../../../base/stores/largeView.ts';
import { useWanted } from '../../../base/stores/wanted.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import { useWalk } from '../useWalk.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { FieldCanvas } from './FieldCanvas.tsx';
import { FieldCursor } from './FieldCursor.tsx';
import { FieldLegend } from './FieldLegend.tsx';
import { DOTS_PITCH } from './paintField.ts';
import { ZONE_GAP, ZoneGrid } from './ZoneGrid.ts';
import { Controls } from '../../../base/draw/Controls.tsx';

const ICON = { size: 14, strokeWidth: 1.75, 'aria-hidden': true } as const;

const ZoneHead = memo(function ZoneHead({ name, nodes, notReady, poweredOff }: ZoneSummary) {
  const { t } = useTranslation('overview');
  const isOff = poweredOff === nodes;
  const label = t(isOff ? 'zone.powerOn' : 'zone.powerOff', { name });
  const count = (key: TextKeys['overview'], n: number) =>
    n > 0 ? [t(key, { n: formatNumber(n) })] : [];
  const problem = [...count('zone.notReady', notReady), ...count('zone.off', poweredOff)].join(
    ' · ',
  );
  return (
    <li data-id={`zone/${name}`}>
      <b>{name || t('canvas:noZone')}</b>
      <span className={problem ? 'cut failed' : 'cut dim'} title={problem}>
        {problem || count('zone.nodes', nodes)}
      </span>
      {name !== '' && (
        <Button
          look="bare"
          aria-label={label}
          title={label}
          onClick={() => switchPower(`zone=${name}`, isOff)}
        >
          <Power {...ICON} />
        </Button>
      )}
    </li>
  );
});

const Zoom = memo(function Zoom({ zoom, max }: { zoom: number; max: number }) {
  const { t } = useTranslation('canvas');
  return (
    <fieldset aria-label={t('view')}>
      {(
        [
          ['zoomOut', Minus, zoom - 1],
          ['zoomIn', Plus, zoom + 1],
        ] as const
      ).map(([name, Icon, next]) => (
        <Button
          key={name}
          look="bare"
          data-id={`button/${name}`}
          aria-label={t(name)}
          title={t(name)}
          aria-disabled={next < 0 || next > max}
          onClick={() => zoomLargeView(Math.max(0, Math.min(next, max)))}
        >
          <Icon {...ICON} />
        </Button>
      ))}
    </fieldset>
  );
});

function Field({ field, subject }: { field: NodeField; subject: string }) {
  const { t } = useTranslation('overview');
  const zoom = useLargeView((s) => s.zoom);
  const [scroller, setScroller] = useState<HTMLElement | null>(null);
  const { width, height } = useSize(scroller);
  const counts = field.zones.map((z) => z.nodes).join();
  const grid = useMemo(
    () => new ZoneGrid(counts.split(',').map(Number), width, height, zoom),
    [counts, width, height, zoom],
  );
  const names = useMemo(() => field.names.split(' '), [field.names]);
  const { walk, row } = useWalk();
  const fate = useMemo(() => walk && ((node: string) => fateOf(walk, row, node)), [walk, row]);
  const scene = { field, names, grid };
  return (
    <>
      <ul className="zone-heads" aria-label={t('view.zones')} style={{ width, gap: ZONE_GAP }}>
        {field.zones.map((zone) => (
          <ZoneHead key={zone.name} {...zone} />
        ))}
      </ul>
      <div className="node-field" ref={setScroller}>
        {scroller && width > 0 && (
          <div style={{ height: Math.max(grid.height, height) }}>
            <FieldCanvas {...scene} scroller={scroller} fateOf={fate} height={height} />
            <FieldCursor {...scene} scroller={scroller} width={width} />
          </div>
        )}
      </div>
      <div className={walk ? 'field-foot walking' : 'field-foot'}>
        <FieldLegend
          highlight={field.highlight}
          name={subject.replace('/', ' ')}
          dots={grid.pitch >= DOTS_PITCH}
        />
        <Controls>
          <Zoom zoom={Math.min(zoom, grid.zoomMax)} max={grid.zoomMax} />
        </Controls>
      </div>
    </>
  );
}

/** Renders all workers by zone: a glyph for each node or, zoomed in, a tile with a dot for each Pod. */
export function ZoneMap() {
  const { t } = useTranslation('overview');
  const key = useWanted(({ selection = '' }) => (selection.startsWith('Node/') ? '' : selection));
  const version = useCluster((s) => s.totals?.version);
  const field = useLatestAnswer({ ask: 'nodeField', key }, version);
  return field ? <Field field={field} subject={key} /> : <p className="note">{t('loading')}</p>;
}
