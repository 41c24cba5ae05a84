import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { lookOf, nodeStateOf } from '../../../base/draw/things.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import { sumOf } from '../../../base/kit/sumOf.ts';
import { nodeStatus } from '../nodeStatus.ts';
import type { Column } from './layoutGrid.ts';
import type { NodeParts } from './layoutNodes.ts';
import { CrossMark, NodeMark, Part, PowerButton, Rules, Text } from './parts.tsx';
import { UsersControls } from './UsersActions.ts';

/** The tank of a column. Its water is as high as the part of the CPU that is in use. */
export function Tank({ column: { nodes, box }, selected }: { column: Column; selected: string }) {
  const isLost = nodes.every(({ row }) => !row.powered || nodeStateOf(row) === 'notReady');
  const isSelected = nodes.some(({ row }) => selected === `Node/${row.name}`);
  const state = isLost ? 'notReady' : nodes.length === 1 ? nodeStateOf(nodes[0]!.row) : 'ready';
  const cpu = sumOf(nodes.map((node) => node.cpu)) / nodes.length;
  return (
    <div
      {...lookOf('node', state, isSelected ? 'users-tank sel' : 'users-tank')}
      style={rectStyle(box)}
    >
      <div className="users-water" style={{ scale: `1 ${cpu.toFixed(2)}` }} />
    </div>
  );
}

function Heads({ column: { nodes }, head }: NodeParts) {
  const { t } = useTranslation(['usersMap', 'canvas']);
  const controls = use(UsersControls);
  return (
    <span className="users-heads" style={rectStyle(head.box)}>
      {nodes.map(({ row, cpu }) => {
        const status = row.powered ? nodeStatus(row) : t('canvas:poweredOff');
        return (
          <Part
            key={row.name}
            id={`Node/${row.name}`}
            label={t('node', { name: row.name, status, percent: Math.round(100 * cpu) })}
            onClick={() => controls?.select(`Node/${row.name}`)}
          >
            {head.hasMark && <NodeMark node={row} />}
            {head.text && <span translate="no">{head.text}</span>}
          </Part>
        );
      })}
    </span>
  );
}

/** The name, the programs and the rules of a column's nodes, and its workloads without a row. */
export function NodeColumn({ parts }: { parts: NodeParts }) {
  const controls = use(UsersControls);
  const { column, power, note, pills, letters, more, rules, cross } = parts;
  const { row, mode, kubelet, proxy } = column.nodes[0]!;
  return (
    <li>
      <Heads {...parts} />
      {power && <PowerButton target={row.name} isOn={row.powered} box={power} />}
      <Text label={note} className="users-note" />
      {pills.map(({ text, box }) => {
        const state = text === 'kubelet' ? kubelet : proxy?.state;
        const look = state === 'down' ? 'down' : column.isProxied && text !== 'kubelet' && 'passed';
        return (
          <Part
            key={text}
            id={`${row.name}/${text}`}
            box={box}
            className={`users-pill ${look || ''}`}
            translate="no"
            onClick={() => controls?.select(`${row.name}/${text}`)}
          >
            {text}
          </Part>
        );
      })}
      {letters.map(({ text, box, workload: { key, object, label, ready, wanted } }) => (
        <Part
          key={key}
          id={`workload/${key}/${row.name}`}
          box={box}
          className={ready < wanted ? 'users-letter lacking' : 'users-letter'}
          label={`${label.name} ${ready}/${wanted}`}
          translate="no"
          onClick={() => controls?.choose(object)}
        >
          {text}
        </Part>
      ))}
      <Text label={more} className="users-quiet" />
      {mode && !cross && <Rules id={row.name} mode={mode} label={rules} />}
      <CrossMark cross={cross} />
    </li>
  );
}
