import { create } from 'zustand';
import type { WhyAnswer, WhySubject } from '../../../protocol/answers.ts';
import type { Ask } from '../../../protocol/questions.ts';

/** Place of a cell in the table. */
export type WhyPlace = Omit<Extract<Ask, { ask: 'whyCell' }>, 'ask' | 'of'>;

/** The open scheduling table and its view settings. */
interface WhyState {
  /** Undefined: the table is closed. */
  readonly subject: WhySubject | undefined;
  /** `default/web`, or the name of a Pod that is not there yet. */
  readonly name: string;
  readonly cell: WhyPlace | undefined;
  /** The scheduler's result for the open table's Pod. */
  readonly answer: WhyAnswer | undefined;
  /** As it was decided, or as things are now. */
  readonly time: 'then' | 'now';
  readonly points: 'weighted' | 'raw';
  /** The table over the map, or the map with the table's rows played on it. */
  readonly view: 'table' | 'map';
  /** The row that the map currently shows. */
  readonly row: number;
  /** The node facts that the open cell uses. */
  readonly lit: LitFacts | undefined;
  /** Nodes that have a column of their own because the visitor chose them. */
  readonly pinned: readonly string[];
}

/** Facts of a node, in words. */
interface LitFacts {
  readonly node: string;
  readonly facts: readonly string[];
}

const CLOSED = {
  cell: undefined,
  answer: undefined,
  view: 'table',
  row: 0,
  lit: undefined,
  pinned: [],
} as const;

export const useWhy = create<WhyState>(() => ({
  subject: undefined,
  name: '',
  time: 'then',
  points: 'weighted',
  ...CLOSED,
}));

/** Opens a Pod's table. A Pod that does not exist yet has no past decision. */
export function openWhy(subject: WhySubject, name: string): void {
  const time = 'pod' in subject ? 'now' : 'then';
  useWhy.setState({ subject, name, time, ...CLOSED });
}

/** Closes the table. */
export function closeWhy(): void {
  useWhy.setState({ subject: undefined, ...CLOSED });
}

/** Takes the scheduler's result for the open table. */
export function setWhyAnswer(answer: WhyAnswer | undefined): void {
  useWhy.setState({ answer });
}

/** Opens a cell; undefined closes it. */
export function openWhyCell(cell: WhyPlace | undefined): void {
  useWhy.setState({ cell });
}

/** Shows the decision as it was or as it would be now, and closes the cell. */
export function chooseWhyTime(time: WhyState['time']): void {
  useWhy.setState({ time, cell: undefined });
}

/** Shows the points with or without their weights. */
export function chooseWhyPoints(points: WhyState['points']): void {
  useWhy.setState({ points });
}

/** Shows the table, or the map with the table's rows. */
export function showWhyAs(view: WhyState['view']): void {
  useWhy.setState({ view });
}

/** Plays a row of the table on the map. */
export function showWhyRow(row: number): void {
  useWhy.setState({ row });
}

/** Lights the facts of a node on the map; undefined for none. */
export function lightNodeFacts(lit: LitFacts | undefined): void {
  useWhy.setState({ lit });
}

/** Gives a node a column of its own, or takes it away. */
export function togglePinnedNode(node: string): void {
  useWhy.setState(({ pinned }) => ({
    pinned: pinned.includes(node) ? pinned.filter((n) => n !== node) : [...pinned, node],
  }));
}
