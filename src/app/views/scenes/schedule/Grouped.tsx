import { Check, Equal, EyeOff } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import { NodeCard, PodChip } from '../../../base/draw/cards.tsx';
import { PendingPod } from './PendingPod.tsx';
import { drawnPod } from './podName.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { BEST, variables } from './Board.ts';
import { FixButton } from './FixButton.tsx';
import { arrivals } from './Flights.tsx';
import { NodeBody, NodeFacts, NodeRings, NodeScore, nodeState } from './NodeBody.tsx';
import { needsBody } from './OnBoard.tsx';
import type { NodeGroup, NodeResult } from './Picture.ts';
import { groupsOf } from './Picture.ts';
import type { ShowProps } from './Show.ts';
import { isFiltering, pictureAt } from './Show.ts';
import { Stamp } from './Stamp.tsx';
import { Tray } from './Tray.tsx';

/** Up to this number tiles have names; beyond the second, the count says the rest. */
const NAMED_MAX = { open: 24, closed: 5 };
const TILES_MAX = 300;
const CHIPS_MAX = 12;
const TARGETS_MAX = 30;

function GroupHead({ nodes }: { nodes: readonly NodeResult[] }) {
  const { t } = useTranslation('schedule');
  const { refusal, verdict } = nodes[0]!;
  return (
    <header aria-hidden="true">
      {refusal ? (
        <Stamp refusal={refusal} />
      ) : (
        <b className="sched-fits">
          {verdict === 'fits' ? <Check /> : <EyeOff />}
          {t(computedKey(`schedule:verdict.${verdict}`))}
        </b>
      )}
      <strong>× {formatNumber(nodes.length)}</strong>
    </header>
  );
}

function Tiles({ nodes, open }: { nodes: readonly NodeResult[]; open: boolean }) {
  const named = nodes.length <= NAMED_MAX[open ? 'open' : 'closed'];
  return (
    <div className={named ? 'sched-tiles named' : 'sched-tiles'} aria-hidden="true">
      {nodes
        .slice(0, TILES_MAX)
        .map(({ name }) => (named ? <NodeCard key={name} node={{ name }} /> : <i key={name} />))}
      {nodes.length > TILES_MAX && '…'}
    </div>
  );
}

/** Nodes under one stamp. An `open` group also has the facts of its nearest node, and its fixes. */
function Group({
  group,
  open,
  order,
  ...p
}: ShowProps & { group: NodeGroup; open: boolean; order: number }) {
  const { nodes } = group;
  const node = nodes[0]!;
  const { fixes } = p.show;
  const { amounts, actual, pods } = node.refusal?.finding ?? {};
  const isOwn = (amounts ?? actual ?? pods?.[0]) !== undefined;
  return (
    <div
      className="sched-group"
      data-verdict={node.verdict}
      data-count={nodes.length}
      style={variables({ order })}
    >
      <GroupHead nodes={nodes} />
      <Tiles nodes={nodes} open={open} />
      {open && node.refusal && (
        <>
          {nodes.length > 1 && isOwn && <small aria-hidden="true">{node.name}</small>}
          <NodeFacts {...p} node={node} stamped={false} />
        </>
      )}
      {fixes
        .filter((fix) => nodes.some((n) => n.name === fix.node))
        .map((fix) => (
          <FixButton key={fix.node} fix={fix} main={fix === fixes[0]} />
        ))}
    </div>
  );
}

/** The best nodes with their bars, in the order of their names. */
function Best(p: ShowProps) {
  const { nodes, ranked, tied, winner, pod } = pictureAt(p);
  const shown = new Set(ranked.slice(0, BEST));
  const best = nodes.filter((n) => shown.has(n));
  const among = best.map((n) => n.name).filter((name) => tied.includes(name));
  const ties = p.step === 'choose' || p.step === 'bind';
  return (
    <div className="sched-best">
      {best.map((node, i) => (
        <NodeCard
          key={node.name}
          node={{ name: node.name }}
          aside={<NodeScore {...p} node={node} />}
          className="sched-node"
          {...nodeState({ ...p, node })}
        >
          <NodeRings {...p} node={node} among={among} />

          <div className="sched-body">
            <NodeBody {...p} node={node} labels="words" />
          </div>
          {ties && among.includes(node.name) && among.includes(best[i - 1]?.name ?? '') && (
            <i className="sched-equal">
              <Equal />
            </i>
          )}
          {p.step === 'bind' && node === winner && (
            <span className="sched-drop" aria-hidden="true">
              <PendingPod pod={pod} />
            </span>
          )}
        </NodeCard>
      ))}
    </div>
  );
}

/** The nodes that get Pods, each with its Pods' chips. */
function Targets(p: ShowProps) {
  const { t } = useTranslation('schedule');
  const { all } = arrivals(p);
  const chosen = new Set(all.map((a) => a.node));
  const names = p.show.first.nodes.map((n) => n.name).filter((name) => chosen.has(name));
  return (
    <div className="sched-targets" aria-hidden="true">
      {names.slice(0, TARGETS_MAX).map((name) => {
        const own = all.filter((a) => a.node === name);
        return (
          <NodeCard key={name} node={{ name }} data-node={name} data-count={own.length}>
            {own.slice(0, CHIPS_MAX).map((a) => (
              <span key={a.pod.key} style={variables({ part: all.indexOf(a) / all.length })}>
                <PodChip pod={drawnPod(a.pod)} />
              </span>
            ))}
            {own.length > CHIPS_MAX && `× ${own.length}`}
          </NodeCard>
        );
      })}
      {names.length > TARGETS_MAX && <p>{t('more', { count: names.length - TARGETS_MAX })}</p>}
    </div>
  );
}

/** Draws a step for many nodes or little room: one stamp for each reason, and bars for the best nodes. */
export function Grouped({ closable, ...p }: ShowProps & { closable: boolean }) {
  const filtering = isFiltering(p.step);
  const picture = pictureAt(p);
  const { nodes, ranked } = picture;
  const few = ranked.length > 0 && ranked.length <= BEST;
  // A few nodes that fit have their cards from the start, unless a refusal needs the room.
  const withCards = !filtering || (few && !nodes.some((n) => n.refusal && needsBody(n, p.show)));
  const groups = groupsOf(picture).filter(
    (g) => p.step !== 'rest' && !(withCards && few && g.nodes[0]!.verdict === 'fits'),
  );
  const isOpen = (g: NodeGroup): boolean => !withCards && g.nodes.some((n) => needsBody(n, p.show));
  const list = (open: boolean) => (
    <div className={open ? 'sched-groups open nowheel' : 'sched-groups'}>
      {groups.map(
        (group, order) =>
          isOpen(group) === open && <Group key={group.key} {...{ ...p, group, open, order }} />,
      )}
    </div>
  );
  return (
    <div className="sched-grouped">
      <Tray {...p} closable={closable} />
      {list(false)}
      {!withCards ? list(true) : p.step === 'rest' ? <Targets {...p} /> : <Best {...p} />}
    </div>
  );
}
