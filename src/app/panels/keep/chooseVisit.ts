import { newId } from '../../base/kit/newId.ts';
import { claimFree, claimOwn } from '../../base/kit/claim.ts';
import type { VisitRow } from './PageStore.ts';
import type { Tab } from './tab.ts';
import { isReload, isReloadBehind, isStartingOver, hasMoved } from './tab.ts';
import { isFromFailedReloads, ownVisits } from './visitRows.ts';

/** A visit, and the one whose clusters and files it resumes. They differ in a copy. */
export interface Choice {
  readonly id: string;
  readonly from: string | undefined;
}

/** What a page finds when it loads. */
interface Arrival {
  readonly rows: readonly VisitRow[];
  /** The visits of open tabs. This tab's last page may still be among them. */
  readonly held: ReadonlySet<string>;
  readonly tab: Tab | undefined;
  /** The part of the URL that names a cluster, or ''. */
  readonly link: string;
}

/** Returns whether a tab has an empty cluster that release 1.2.0 opened in place of the user's work. */
function isEmptyReplacement(row: VisitRow | undefined, rows: readonly VisitRow[]): boolean {
  const [lastWork] = ownVisits(rows);
  if (isStartingOver() || row?.touched || !lastWork?.touched) return false;
  // After two quick reloads, the replacement has no row yet.
  return isFromFailedReloads(row ?? lastWork);
}

/** Returns whether a tab goes on with the visit that it had before this page. */
function continues(tab: Tab, { rows, link }: Arrival): boolean {
  if (tab.link !== link) return isReloadBehind(tab, link);
  if (tab.isChosen) return true;
  const row = rows.find(({ id }) => id === tab.visit);
  if (link === '' && isEmptyReplacement(row, rows)) return false;
  if (isReload() && !hasMoved()) return true;
  // A shared run is no part of `link`, and the plain URL leads away from one that was only watched.
  return link === '' ? !(row?.isLinked && !row.touched) : hasMoved();
}

/** Returns a tab's visit. A read error may be temporary, so an unchanged copy gives way to its original. */
function visitOf({ visit, unread }: Tab, rows: readonly VisitRow[]): string {
  const hasWork = (id: string): boolean =>
    rows.some((row) => row.id === id && row.touched && row.deletedAt === undefined);
  return unread !== undefined && hasWork(unread) && !hasWork(visit) ? unread : visit;
}

/** Claims the tab's own visit, else for the plain URL the user's last work, else a new visit. */
export async function chooseVisit(arrival: Arrival): Promise<Choice> {
  const { rows, held, tab, link } = arrival;
  if (tab && continues(tab, arrival)) {
    const from = visitOf(tab, rows);
    return { id: (await claimOwn(from)) ? from : newId(), from };
  }
  for (const { id, touched } of link === '' ? ownVisits(rows) : []) {
    if (id === tab?.visit ? await claimOwn(id) : !held.has(id) && (await claimFree(id)))
      return { id, from: id };
    // Pages without HTTPS have no locks and cannot tell whether another tab writes to a visit.
    if (touched && !('locks' in navigator)) return { id: newId(), from: id };
  }
  return { id: newId(), from: undefined };
}
