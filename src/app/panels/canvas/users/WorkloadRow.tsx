import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { podLook } from '../../../base/draw/things.ts';
import { fitShortName } from '../../../base/graph/fitLabel.ts';
import { rectAt, rectStyle } from '../../../base/kit/geometry.ts';
import { WorkloadChip } from '../../../base/kit/WorkloadChip.tsx';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { MapButton } from '../drawing/MapButton.tsx';
import { firstFitting, shorterNames, TEXT, widthOf } from './label.ts';
import { type Card, type Cell, HOOK_W } from './layoutCells.ts';
import { CARD_H, type Grid, type Row } from './layoutGrid.ts';
import { CrossMark, Part, Text } from './parts.tsx';
import type { UsersWorkload } from './readUsers.ts';
import { UsersControls } from './UsersActions.ts';

/** A row's name begins this far into the legend, after its chip. */
const NAME_X = 36;

function Chip({ workload: { namespace, label } }: { workload: UsersWorkload }) {
  return <WorkloadChip {...workloadNamed(namespace, label.name)} letter={label.letters} />;
}

function PodsCard({ cell, card }: { cell: Cell; card: Card }) {
  const { t } = useTranslation('usersMap');
  const controls = use(UsersControls);
  const { workload } = cell.row;
  const { box, pods, condition, queue, hasChip, text, figure } = card;
  const [first] = pods;
  const said = [
    ...pods.map(({ name, node, status }) => t('pod', { name, node, status })),
    first ? '' : t('gone'),
    cell.calls > 0 ? t('share', { percent: cell.percent }) : '',
    queue > 0 ? t('queue', { count: queue }) : '',
  ];
  return (
    <span
      {...podLook(
        condition,
        pods.length > 1 ? 'users-part users-card several' : 'users-part users-card',
      )}
      style={{ ...rectStyle(box), paddingRight: card.hasHook ? HOOK_W : undefined }}
      data-id={first ? `Pod/${first.namespace}/${first.name}` : 'Pod/gone'}
      data-uid={first?.uid}
    >
      <MapButton
        label={said.filter(Boolean).join('\n')}
        onClick={() => controls?.choose(workload.object)}
      >
        {hasChip && <Chip workload={workload} />}
        {text && <span translate="no">{text}</span>}
        {figure && <span className="users-share">{figure}</span>}
      </MapButton>
    </span>
  );
}

interface Props {
  readonly row: Row;
  readonly cells: readonly Cell[];
  readonly grid: Grid;
  readonly isChosen: boolean;
}

/** The name of a row. Below it is what the row's cards have no room for. */
function Legend({ row: { workload, y }, cells, grid: { band, legendWidth }, isChosen }: Props) {
  const { t } = useTranslation('usersMap');
  const controls = use(UsersControls);
  const { key, object, label, ready, wanted, pods } = workload;
  const room = legendWidth - NAME_X - 6;
  const count = `${ready}/${wanted}`;
  const name = firstFitting(shorterNames(label), room) || fitShortName(label, TEXT, room);
  const hasCount = widthOf(`${name}  ${count}`) <= room;
  const unsaid = cells.find(({ cross }) => cross && !cross.label?.text.endsWith(cross.reason));
  const pending = pods.filter(({ node }) => node === '').length;
  const notes = [unsaid?.cross?.reason ?? '', pending > 0 ? t('pending', { count: pending }) : ''];
  const text = firstFitting([...notes, hasCount ? '' : count], room);
  const below = rectAt(band.x + NAME_X, y + CARD_H + 3, room, 16);
  return (
    <>
      <Part
        id={`workload/${key}`}
        box={rectAt(band.x + 6, y - 1, legendWidth - 8, CARD_H + 2)}
        className={isChosen ? 'users-name sel' : 'users-name'}
        label={`${label.name} ${count}`}
        aria-pressed={isChosen}
        onClick={() => controls?.choose(object)}
      >
        <Chip workload={workload} />
        <span translate="no">{name}</span>
        {hasCount && (
          <span className={ready < wanted ? 'users-count lacking' : 'users-count'}>{count}</span>
        )}
      </Part>
      {text && (
        <Text
          label={{ text, box: below }}
          className={
            text === notes[0] || (text === count && ready < wanted) ? 'users-reason' : 'users-quiet'
          }
        />
      )}
    </>
  );
}

/** A workload: its name, its Pods on each node, and the requests that have failed there. */
export function WorkloadRow(props: Props) {
  const { row, cells, grid, isChosen } = props;
  return (
    <li aria-label={row.workload.label.name} data-chosen={isChosen || undefined}>
      {grid.legendWidth > 0 && <Legend {...props} />}
      <ul>
        {cells.map((cell) => (
          <li key={cell.column.box.x}>
            {cell.card && <PodsCard cell={cell} card={cell.card} />}
            <CrossMark cross={cell.cross} />
          </li>
        ))}
      </ul>
    </li>
  );
}
