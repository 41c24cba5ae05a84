// What Over time keeps after a picture is closed. It refers to no run, so it holds on to no history.
import type { RecordedCommand } from '../../../engine/api/ClusterCommand.ts';
import type { Run } from '../../run/Run.ts';
import type { DrawnView } from './Follower.ts';
import type { Replay } from './Replay.ts';

/** The most that all clusters keep together. A replay takes up to about 22 MB, and a view 3 MB. */
export const KEPT_MAX = { replays: 4, views: 16 } as const;

/** A complete picture of one moment. */
export interface KeptView {
  readonly place: string;
  /** Only runs with the same past have this very object. A lecture opens a new run for each slide. */
  readonly lastCommand: RecordedCommand;
  readonly view: DrawnView;
}

/** The most recently used ones are first. */
let replays: readonly Replay[] = [];
let views: readonly KeptView[] = [];

function placeOf(run: Run, picture: string) {
  const { at, step, commands } = run.moment();
  const lastCommand = commands === 0 ? undefined : run.commandsFrom(commands - 1)[0];
  return { place: [picture, at, step, commands].join(), lastCommand };
}

/** Returns the replays of a subject that can go on to a run's moment, the furthest first. */
export function keptReplays(run: Run, subject: string): readonly Replay[] {
  return replays
    .filter((replay) => replay.subject === subject && replay.isInPastOf(run))
    .sort((a, b) => b.now - a.now);
}

/** Keeps a replay, in place of the one that was used longest ago. */
export function keepReplay(replay: Replay): void {
  replays = [...new Set([replay, ...replays])].slice(0, KEPT_MAX.replays);
}

/** Drops a replay that does not lead to its run's state. */
export function dropReplay(replay: Replay): void {
  replays = replays.filter((each) => each !== replay);
}

/** Returns the view that a picture had at a run's moment. */
export function keptView(run: Run, picture: string): DrawnView | undefined {
  const { place, lastCommand } = placeOf(run, picture);
  const found = views.find((each) => each.place === place && each.lastCommand === lastCommand);
  if (found) views = [...new Set([found, ...views])];
  return found?.view;
}

/** Keeps the view of a run's moment. It replaces an earlier one, so that a running clock crowds out no others. */
export function keepView(
  run: Run,
  picture: string,
  view: DrawnView,
  earlier: KeptView | undefined,
): KeptView | undefined {
  const { place, lastCommand } = placeOf(run, picture);
  if (!lastCommand) return undefined;
  const kept = { place, lastCommand, view };
  views = [kept, ...views.filter((each) => each !== earlier)].slice(0, KEPT_MAX.views);
  return kept;
}

/** Drops everything, so that the next picture is replayed from its beginning. */
export function forgetKept(): void {
  replays = [];
  views = [];
}
