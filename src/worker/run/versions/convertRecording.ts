import type { ClusterCommand, RecordedCommand, Stamp } from '../../../engine/api/ClusterCommand.ts';
import type { ClusterKeyframe } from '../../../engine/Cluster.ts';
import { MS } from '../../../engine/sim/time.ts';
import type { ChangedBehavior, EarlierRelease } from '../../../protocol/earlierWork.ts';
import type { RunInput } from '../../../protocol/RunInput.ts';
import { awaitDeletions } from './awaitDeletions.ts';
import { withPresentManifest } from './renewManifests.ts';
import type { Registered } from './tolerateWebhooks.ts';
import {
  configurationNames,
  policyPatches,
  registeredAfter,
  registeredIn,
  withTolerantWebhooks,
} from './tolerateWebhooks.ts';

/** The time within which every API server has seen a write. */
const SEEN_US = 100 * MS;

/** The saved state from which a recording goes on, and the number of commands that have led to it. */
interface Start {
  readonly cluster: ClusterKeyframe;
  readonly commands: number;
}

function stamped(commands: readonly ClusterCommand[], { at, seq, step }: Stamp) {
  return commands.map((command): RecordedCommand => ({ command, at, seq, step, foreign: true }));
}

/**
 * Converts the recording of an earlier release, so that today's rules accept what it has created.
 * Commands before the `start` keep their places and times.
 */
export function convertRecording(
  { config, commands, until }: RunInput,
  release: EarlierRelease | undefined,
  start?: Start,
): Omit<RunInput, 'config'> & { readonly changed?: ChangedBehavior } {
  if (!release) return { commands, until };
  const [from, startAt] = [start?.commands ?? 0, start?.cluster.sim.now ?? 0];
  const present = (recorded: RecordedCommand): RecordedCommand => ({
    ...recorded,
    command: withTolerantWebhooks(withPresentManifest(recorded.command, config)),
  });
  const converted = commands.slice(0, from).map(present);
  let registered: Registered = start ? registeredIn(start.cluster) : new Map();
  const ignoring = from < commands.length ? policyPatches(registered, 'Ignore') : [];
  converted.push(...stamped(ignoring, { ...(commands[from] ?? until), at: startAt }));

  const earliest = awaitDeletions();
  for (const { command, at } of commands.slice(0, from)) earliest(command, at);
  const first = ignoring.length > 0 ? startAt + SEEN_US : 0;
  let delay = 0;
  for (const recorded of commands.slice(from)) {
    const { command } = recorded;
    const due = Math.max(first, recorded.at + delay);
    const at = release === '1.1' ? earliest(command, due) : due;
    delay = at - recorded.at;
    registered = registeredAfter(registered, command);
    converted.push({ ...present(recorded), at });
  }

  const end = { ...until, at: until.at + delay };
  const restoreAt = Math.max(startAt, converted.at(-1)?.at ?? 0, end.at - SEEN_US);
  converted.push(...stamped(policyPatches(registered, 'Fail'), { ...end, at: restoreAt }));
  const changed = { containers: release === '1.1', webhooks: configurationNames(registered) };
  const differs = changed.containers || changed.webhooks.length > 0;
  return { commands: converted, until: end, ...(differs && { changed }) };
}
