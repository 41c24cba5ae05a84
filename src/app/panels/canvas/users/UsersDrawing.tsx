import { ChevronDown, Split, Users } from 'lucide-react';
import { type ReactNode, use } from 'react';
import { useTranslation } from 'react-i18next';
import { rectAround, rectAt, rectStyle } from '../../../base/kit/geometry.ts';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { ApiLine } from './ApiLine.tsx';
import { type Grid, LINE_H } from './layoutGrid.ts';
import { zoneLabel } from './layoutNodes.ts';
import type { UsersLayout } from './layoutUsers.ts';
import { Lines } from './Lines.tsx';
import { NodeColumn, Tank } from './NodeColumn.tsx';
import { CrossMark, Part, PowerButton, Rules } from './parts.tsx';
import type { UsersFacts } from './readUsers.ts';
import { UsersControls } from './UsersActions.ts';
import { WorkloadRow } from './WorkloadRow.tsx';
import './usersMap.css';

/** The title of the workers, the workloads without a row, and what the water means. */
function Legend({ facts: { others }, grid }: { facts: UsersFacts; grid: Grid }) {
  const { t } = useTranslation(['usersMap', 'canvas']);
  const controls = use(UsersControls);
  const { band, legendWidth, lettersY } = grid;
  const lineAt = (y: number) => rectStyle(rectAt(band.x + 12, y, legendWidth - 12, LINE_H));
  const more = t('more', { count: others.length });
  const entries = () =>
    others.map(({ key, object, label, ready, wanted }) => ({
      id: key,
      label: label.name,
      hint: `${ready}/${wanted}`,
      act: () => controls?.choose(object),
    }));
  return (
    <>
      <b className="users-text users-title" style={lineAt(band.y + 10)}>
        {t('canvas:workers')}
      </b>
      {others.length > 0 && (
        <span className="users-text users-quiet" style={lineAt(lettersY)}>
          {controls ? (
            <LazyMenu
              name={t('choose')}
              dataId="users/workloads"
              className="unstyled users-more"
              entries={entries}
            >
              {more}
              <ChevronDown size={14} aria-hidden="true" />
            </LazyMenu>
          ) : (
            more
          )}
        </span>
      )}
      <span
        className="users-text users-quiet users-cpu"
        style={lineAt(band.y + band.h - LINE_H - 1)}
      >
        {t('cpu')}
      </span>
    </>
  );
}

interface Props {
  readonly facts: UsersFacts;
  readonly layout: UsersLayout;
  /** The moving dots. Without them, the streams have still ones. */
  readonly dots?: ReactNode;
}

/** The map with users: a column for each node, a row for each workload, and the streams of requests. */
export function UsersDrawing({ facts, layout, dots }: Props) {
  const { t } = useTranslation('usersMap');
  const { scale, grid, nodes, cells, users, balancer, rules, cross } = layout;
  const { width, height, band, zones, rows } = grid;
  return (
    <div className="users-frame" style={{ width: width * scale, height: height * scale }}>
      <div className="users-map" data-id="map/users" style={{ width, height, scale: `${scale}` }}>
        <div className="users-band" style={rectStyle(band)} />
        {zones.map(({ name, box }) => (
          <div key={name} className="users-zone" style={rectStyle(box)} />
        ))}
        {grid.columns.map((column) => (
          <Tank key={column.box.x} column={column} selected={facts.selected} />
        ))}
        <Lines layout={layout} isApiDown={facts.controlPlane.isDown} hasDots={!dots} />
        {dots}
        {grid.hasApiLine && <ApiLine facts={facts} grid={grid} />}
        {grid.legendWidth > 0 && <Legend facts={facts} grid={grid} />}
        <span className="users-text users-source" style={rectStyle(users.box)} data-id="users">
          <Users size={16} aria-hidden="true" />
          {users.text}
        </span>
        {balancer && (
          <Part
            id="part/balancer"
            box={balancer.box}
            className="users-balancer"
            data-part="balancer"
          >
            <Split size={15} aria-hidden="true" />
            {balancer.text}
          </Part>
        )}
        <CrossMark cross={cross} />
        <ul aria-label={t('workloads')}>
          {rows.map((row) => (
            <WorkloadRow
              key={row.workload.key}
              cells={cells.filter((cell) => cell.row === row)}
              isChosen={row.workload.key === facts.chosen}
              {...{ row, grid }}
            />
          ))}
        </ul>
        {rules.map(({ at, mode }) => (
          <Rules
            key={at.join()}
            id={at.join()}
            mode={mode}
            label={{ text: '', box: rectAround(at, 14) }}
          />
        ))}
        <ul aria-label={t('nodes')}>
          {nodes.map((parts) => (
            <NodeColumn key={parts.column.box.x} parts={parts} />
          ))}
        </ul>
        {zones.map((zone) => {
          const { text, box } = zoneLabel(zone);
          const isOn = !facts.off.includes(`zone=${zone.name}`);
          return (
            <PowerButton key={zone.name} target={`zone=${zone.name}`} {...{ isOn, box }}>
              <span translate="no">{text}</span>
            </PowerButton>
          );
        })}
      </div>
    </div>
  );
}
