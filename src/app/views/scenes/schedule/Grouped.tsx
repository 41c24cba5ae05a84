import { Check, EyeOff } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import { NodeCard, PodChip } from '../../../base/draw/cards.tsx';
import { PendingPod } from './PendingPod.tsx';
import { drawnPod } from './podName.ts';
import { Card } from '../../../base/kit/Card.tsx';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { BEST } from './Board.ts';
import { OfferedFix } from './OfferedFix.tsx';
import { arrivals } from './Flights.tsx';
import { Candidate, NodeFacts, RequiredPod } from './Candidate.tsx';
import type { NodeGroup, NodeResult } from './Picture.ts';
import { groupsOf } from './Picture.ts';
import type { Measures } from './Requested.tsx';
import { scoresHeight } from './ScoreRows.tsx';
import type { ShowProps } from './Show.ts';
import { isFiltering, needsBody, pictureAt } from './Show.ts';
import { Stamp } from './Stamp.tsx';

/** Up to this number tiles have names; beyond the second, the count says the rest. */
const NAMED_MAX = { open: 24, closed: 3 };
const TILES_MAX = 300;
const CHIPS_MAX = 12;
const TARGETS_MAX = 30;
/** The widths of a card, em: the least for a refusal and its fix, the most, and its gap and padding. */
const CARD_EM = { least: 13, most: 24, around: 1.8 };
const CARD_HEAD_EM = 3.4;

function GroupHead({ nodes }: { nodes: readonly NodeResult[] }) {
  const { t } = useTranslation('schedule');
  const { refusal, verdict } = nodes[0]!;
  return (
    <header className="flex-row" aria-hidden="true">
      {refusal ? (
        <Stamp refusal={refusal} isGroup />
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
  const Box = open ? Card : 'div';
  return (
    <Box
      className="sched-group flex-row"
      data-verdict={node.verdict}
      data-count={nodes.length}
      style={{ '--order': order }}
    >
      <GroupHead nodes={nodes} />
      <Tiles nodes={nodes} open={open} />
      {open && node.refusal && (
        <>
          {nodes.length > 1 && isOwn && (
            <small translate="no" aria-hidden="true">
              {node.name}
            </small>
          )}
          <NodeFacts {...p} node={node} stamped={false} />
        </>
      )}
      {open && <RequiredPod {...p} node={node} />}
      {fixes
        .filter((fix) => nodes.some((n) => n.name === fix.node))
        .map((fix) => (
          <OfferedFix key={fix.node} fix={fix} main={fix === fixes[0]} />
        ))}
    </Box>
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
            <div className="sched-water flex-column">
              {own.slice(0, CHIPS_MAX).map((a) => (
                <span key={a.pod.key} style={{ '--part': all.indexOf(a) / all.length }}>
                  {all.length <= BEST ? (
                    <PendingPod pod={a.pod} />
                  ) : (
                    <PodChip pod={drawnPod(a.pod)} />
                  )}
                </span>
              ))}
              {own.length > CHIPS_MAX && `× ${own.length}`}
            </div>
          </NodeCard>
        );
      })}
      {names.length > TARGETS_MAX && <p>{t('more', { count: names.length - TARGETS_MAX })}</p>}
    </div>
  );
}

/** Returns the nodes that get a card: all workers if there is room, else the best. */
function carded(p: ShowProps, width: number): readonly NodeResult[] {
  const { nodes, ranked } = pictureAt(p);
  const all = nodes.filter((node) => needsBody(node, p.show));
  if (all.length * CARD_EM.least <= width) return all;
  // The groups need the room while they explain refusals, or count the nodes that fit.
  if (isFiltering(p.step) && (all.length > BEST || all.length > ranked.length)) return [];
  const best = ranked.slice(0, BEST);
  return all.filter((node) => best.includes(node));
}

/** Draws a step without the map. Nodes without a card share a stamp for each reason. */
export function Grouped({
  head,
  width,
  em,
  compared,
  isColumn = false,
  ...p
}: ShowProps & Omit<Measures, 'widthOf'> & { head: ReactNode; width: number; isColumn?: boolean }) {
  const { t } = useTranslation('schedule');
  const { nodes, ranked, winner, pod } = pictureAt(p);
  const cards = carded(p, isColumn ? Infinity : width / em);
  const cardWidth = isColumn ? width : Math.min(width / cards.length, CARD_EM.most * em);
  const widthOf = () => cardWidth - CARD_EM.around * em;
  const more = ranked.filter((node) => !cards.includes(node));
  const others = nodes.filter(
    (n) => cards.length === 0 || (n.verdict !== 'fits' && !cards.includes(n)),
  );
  const groups = p.step === 'rest' ? [] : groupsOf({ nodes: others });
  const isOpen = (g: NodeGroup): boolean =>
    cards.length === 0 && g.nodes.some((n) => needsBody(n, p.show));
  // Right after the Pod's requests, a lone stamp would read as one more of them.
  const [first, second] = groups.filter((group) => !isOpen(group));
  const isLone = first?.nodes[0]!.refusal !== undefined && !second;
  const list = (open: boolean) =>
    groups.map(
      (group, order) =>
        isOpen(group) === open && <Group key={group.key} {...{ ...p, group, open, order }} />,
    );
  return (
    <div className="sched-grouped flex-column overlay nowheel nopan">
      <div className="sched-groups">
        {head}
        {isLone && (
          <span className="sched-out" aria-hidden="true">
            {t('ruledOut')}
          </span>
        )}
        {list(false)}
      </div>
      {p.step === 'rest' && <Targets {...p} />}
      {cards.length === 0 && <div className="sched-groups open">{list(true)}</div>}
      {cards.length > 0 && p.step !== 'rest' && (
        <>
          <div
            className={isColumn ? 'sched-column' : 'sched-best'}
            style={head ? { minHeight: (scoresHeight(p.show) + CARD_HEAD_EM) * em } : undefined}
          >
            {cards.map((node, order) => (
              <Candidate
                key={node.name}
                {...p}
                node={node}
                measures={{ em, widthOf, compared }}
                style={{ flexBasis: CARD_EM.most * em, '--order': order }}
              >
                {p.step === 'bind' && node === winner && (
                  <span className="sched-drop" aria-hidden="true">
                    <PendingPod pod={pod} />
                  </span>
                )}
              </Candidate>
            ))}
          </div>
          {more[0]?.score && (
            <p>{t('moreNodes', { count: more.length, total: more[0].score.total })}</p>
          )}
        </>
      )}
    </div>
  );
}
