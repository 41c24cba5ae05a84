import type { Overview } from '../../../protocol/overview.ts';
import { readCluster, useCluster, writeRows } from '../stores/clusterStore.ts';
import { sameRow } from '../stores/patchRecord.ts';
import { keyOfSelection } from '../stores/selectedKey.ts';
import { refreshClock } from '../stores/timeStore.ts';
import { useView } from '../stores/viewStore.ts';
import { useWanted, want } from '../stores/wanted.ts';
import { repeatAsking } from './repeatAsking.ts';
import { session } from './session.ts';

/** Time between two overviews while the clock moves, ms. */
const APART_MS = 500;

function missing(had: Iterable<string>, has: readonly string[]): readonly string[] {
  const kept = new Set(has);
  return [...had].filter((key) => !kept.has(key));
}

/** Replaces the page's rows by those of an overview. */
function write(o: Overview): void {
  const old = readCluster();
  const gone = {
    components: missing(
      old.componentIds,
      o.components.map((c) => c.id),
    ),
    nodes: missing(
      old.machines,
      o.nodes.map((n) => n.name),
    ),
    pods: missing(
      [...old.pods.values()].map((p) => p.uid),
      o.pods.map((p) => p.uid),
    ),
    objects: missing(
      Object.keys(old.objects),
      o.objects.map((x) => x.uid),
    ),
    events: missing(
      old.events.rows.keys(),
      o.events.map((e) => e.key),
    ),
  };
  const events = o.events.filter((e) => !sameRow(old.events.rows.get(e.key), e));
  const totals = { ...o.totals, version: `${old.epoch} ${o.totals.version}` };
  writeRows({ ...o, events, gone }, sameRow(old.totals, totals) ? {} : { totals });
  // Views that refresh with the clock get no frame while it is paused.
  refreshClock();
}

async function ask() {
  const keys = Object.values(useWanted.getState());
  const overview = readCluster().large && (await session.order({ ask: 'overview', keys }));
  return { keys, overview };
}

/** Keeps the totals and the wanted rows of large clusters current. Called once. */
export function followOverview(): void {
  const wantSelection = (): void => want('selection', keyOfSelection(useView.getState().selected));
  wantSelection();
  const { refresh, refreshSoon } = repeatAsking(
    ask,
    ({ keys, overview }) => {
      // An answer to other keys could remove the row of a new selection.
      const isComplete = Object.values(useWanted.getState()).every((key) => keys.includes(key));
      if (overview && isComplete && readCluster().large) write(overview);
    },
    { restMs: APART_MS, followsClock: true },
  );
  useView.subscribe((now, was) => now.selected !== was.selected && wantSelection());
  useWanted.subscribe(refresh);
  useCluster.subscribe((now, was) => now.past !== was.past && refreshSoon());
}
