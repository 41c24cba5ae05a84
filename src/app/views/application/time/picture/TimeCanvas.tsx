import type { MouseEvent } from 'react';
import { useEffect, useId, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { noteText } from '../../../../../protocol/noteText.ts';
import { Box, Disc, Line } from '../../../../base/draw/shapes.tsx';
import { Button } from '../../../../base/kit/Button.tsx';
import type { Rect } from '../../../../base/kit/geometry.ts';
import { rectAt } from '../../../../base/kit/geometry.ts';
import { rowUnder } from './cursor.ts';
import { Drawn, Stripes } from './Drawn.tsx';
import { rowTitle } from './events.ts';
import type { TimeLayout } from './layout/layOut.ts';
import type { PlacedPanel, PlacedRow } from './layout/layOutPanel.ts';
import { halfBar, xOf } from './layout/Plot.ts';
import type { TimePictureProps } from './TimePictureProps.ts';
import type { CursorProps } from './useCursor.ts';
import { useCursor } from './useCursor.ts';
import { Controls } from '../../../../base/draw/Controls.tsx';
import './timePicture.css';

function bandOf({ ink, y, plot }: PlacedRow): Rect {
  const top = Math.min(ink.top, -halfBar(plot)) - 3;
  return rectAt(
    plot.margin - 6,
    y + top,
    plot.width - 2 * plot.margin + 12,
    Math.max(ink.bottom, halfBar(plot)) + 3 - top,
  );
}

function CursorMark({ row, at }: { row: PlacedRow; at: number | undefined }) {
  const mark = useRef<SVGGElement>(null);
  useEffect(() => {
    mark.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <Controls>
      <g ref={mark} className="time-picture-cursor">
        <Box rect={bandOf(row)} round={6} tone="focus" width={1.5} />
        {at !== undefined && (
          <Disc at={[xOf(row.plot, at), row.y]} radius={5} fill="focus" tone="panel" />
        )}
      </g>
    </Controls>
  );
}

interface PanelProps {
  readonly panel: PlacedPanel;
  readonly stripes: string;
  /** During playback, nothing after this time is drawn. */
  readonly playedUntil: number | undefined;
  readonly onRow: (row: PlacedRow, x: number) => void;
  readonly onNote: TimePictureProps['onNote'] | undefined;
}

function DrawnPanel({ panel, stripes, playedUntil = Infinity, onRow, onNote }: PanelProps) {
  const { plot, rows, axis, links, notes } = panel;
  const { i18n } = useTranslation('timePicture');
  const clip = useId();
  const isPartial = playedUntil < plot.until;
  const clipPath = isPartial ? `url(#${clip})` : undefined;
  const playhead = xOf(plot, playedUntil);

  function onRowClick(event: MouseEvent<SVGGElement>, row: PlacedRow): void {
    const box = event.currentTarget.ownerSVGElement!.getBoundingClientRect();
    onRow(row, ((event.clientX - box.left) * plot.width) / box.width);
  }

  return (
    <g data-panel={plot.isCloseUp ? 'close-up' : 'overview'} data-run={plot.run}>
      {isPartial && (
        <clipPath id={clip}>
          <rect width={playhead + (playedUntil > plot.from ? 3 : -3)} height={panel.bottom} />
        </clipPath>
      )}
      {rows.map((placed) => (
        <g
          key={placed.row.id}
          className="time-picture-row"
          clipPath={clipPath}
          data-row={placed.row.lane?.kind ?? (placed.row.pods.length > 0 ? 'pod' : 'other')}
          onClick={(event) => onRowClick(event, placed)}
        >
          <title>
            {placed.row.pods.length === 1 && !placed.row.lane
              ? placed.row.pods[0]!.name
              : rowTitle(placed.row)}
          </title>
          <Box rect={bandOf(placed)} round={6} />
          <Drawn {...{ placed, stripes }} />
        </g>
      ))}
      <Drawn placed={axis} stripes={stripes} />
      <g clipPath={clipPath}>
        <Drawn placed={links} stripes={stripes} />
      </g>
      {isPartial && playedUntil > plot.from && rows[0] && (
        <Line path={`M${playhead + 3} ${bandOf(rows[0]).y}V${axis.y}`} tone="api" width={1.5} />
      )}
      {notes
        .filter(({ note }) => note.anchor.at <= playedUntil)
        .map((placed) => (
          <g
            key={placed.note.kind}
            className={onNote && placed.note.field?.path ? 'time-picture-linked' : undefined}
            data-note={placed.note.kind}
            onClick={() => onNote?.(placed.note)}
          >
            <title>{noteText(placed.note, i18n.language).whole}</title>
            <Drawn {...{ placed, stripes }} />
          </g>
        ))}
    </g>
  );
}

interface Props extends CursorProps, Pick<PanelProps, 'onNote'> {
  readonly layout: TimeLayout;
  /** During playback, the time that each drawn run has reached. */
  readonly played?: readonly number[] | undefined;
}

/** Renders the layout of one run or two as a single tab stop, and handles the keys and clicks in it. */
export function TimeCanvas(props: Props) {
  const { layout, played, onNote } = props;
  const { t } = useTranslation('timePicture');
  const { width, height, scale, toggle } = layout;
  const stripes = useId();
  const { cursor, clickRow, toggleCloseUp, handlers } = useCursor(props, layout);
  const current = rowUnder(layout, cursor);
  return (
    <div
      className="time-picture"
      role="application"
      aria-label={t('label')}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the picture handles the arrow keys
      tabIndex={0}
      style={{ fontSize: layout.type }}
      {...handlers}
    >
      <svg
        width={width * scale}
        height={height * scale}
        viewBox={`0 0 ${width} ${height}`}
        aria-hidden="true"
      >
        <Stripes id={stripes} />
        <Drawn placed={{ ink: layout.backdrop, y: 0 }} stripes={stripes} />
        {layout.panels.map((panel) => (
          <DrawnPanel
            key={`${panel.plot.run} ${panel.plot.isCloseUp}`}
            {...{ panel, stripes, onNote }}
            playedUntil={played?.[panel.plot.run ?? 0]}
            onRow={clickRow}
          />
        ))}
        {current && (
          <CursorMark
            key={`${current.row.id} ${current.plot.run} ${current.plot.isCloseUp}`}
            row={current}
            at={cursor?.event?.at}
          />
        )}
      </svg>
      {toggle && !played && (
        <Controls>
          <Button
            look="link"
            className="time-picture-toggle"
            tabIndex={-1}
            style={{
              left: (toggle.x + toggle.w / 2) * scale,
              top: (toggle.y + toggle.h / 2) * scale,
              fontSize: toggle.size * scale,
            }}
            // The focus stays in the picture, since this button may be about to disappear.
            onMouseDown={(event) => event.preventDefault()}
            onClick={toggleCloseUp}
          >
            {toggle.text}
          </Button>
        </Controls>
      )}
    </div>
  );
}
