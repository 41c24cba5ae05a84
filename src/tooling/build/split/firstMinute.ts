import type { ClusterConfig } from '../../../engine/api/ClusterConfig.ts';
import type { ToPage } from '../../../protocol/messages.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { Host } from '../../../worker/Host.ts';
import { Run } from '../../../worker/run/Run.ts';
import { encodeSnapshot } from '../../../worker/run/snapshot.ts';

/** A cluster directly after its boot. */
export interface Boot {
  readonly scenario: string;
  readonly config: ClusterConfig;
  readonly booted: Uint8Array;
}

/** Boots the clusters of a first visit, and of a link or a lesson that names neither scenario nor seed. */
export function bootClusters(): readonly Boot[] {
  return ['mixed', 'default', 'lesson'].map((scenario) => {
    const config = scenarioConfig(scenario, 1);
    const { cluster } = new Run(config);
    const booted = encodeSnapshot({ config, commands: [], cluster: cluster.save() });
    return { scenario, config, booted };
  });
}

/** Real time between two frames, ms. */
const FRAME_MS = 50;

/** Runs a stored boot, with frames, as far as a worker does without its second download. */
export function runFirstMinute({ config, booted }: Boot): void {
  let ms = 0;
  let isMoving = true;
  const post = (message: ToPage): void => {
    if ('message' in message) throw new Error(message.message);
    isMoving = true;
  };
  const host = new Host(post, () => ms);
  host.receive({ type: 'traffic', background: true });
  host.receive({ type: 'order', id: 1, order: { ask: 'start', config, booted, pace: 'story' } });
  while (isMoving) {
    isMoving = false;
    ms += FRAME_MS;
    host.slice();
    host.frame();
    host.receive({ type: 'drawn' });
  }
  host.receive({ type: 'pace', pace: 'max' });
  host.receive({ type: 'base' });
  host.frame();
  host.receive({
    type: 'order',
    id: 2,
    order: { ask: 'startProfile', name: 'other', config, booted },
  });
  host.receive({ type: 'order', id: 3, order: { ask: 'profiles' } });
}
