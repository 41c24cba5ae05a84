import type { LoadCommand } from '../../../engine/api/ClusterCommand.ts';
import { parseKey } from '../../../protocol/keys.ts';
import { currentScreen } from '../../base/screen/currentScreen.ts';
import { session } from '../../base/session/session.ts';
import { sessionTransport } from '../../base/session/transport.ts';
import { useApplication } from '../../base/stores/applicationStore.ts';
import { director } from '../../base/stores/Director.ts';
import { mayAddExample, showExampleNote } from '../../base/stores/trafficExample.ts';
import { setStarting, useUsers } from '../../base/stores/usersStore.ts';
import { untilApplied } from '../../panels/editor/apply/awaitApply.ts';
import { player } from '../application/request/JourneyPlayer.ts';
import { addressIn, useRequest } from '../application/request/requestStore.ts';
import { serviceOf } from '../application/time/subjects.ts';
import { failureText } from '../traffic/failureText.ts';
import type { Aim } from './Sender.ts';
import { Sender } from './Sender.ts';

/** Enough for steady shares. */
export const PER_SECOND = 20;

/** Starts a load and the clock. One Undo drops it together with the objects that it needed. */
export async function startLoad(
  commandOf: (sender: Sender) => Promise<Omit<LoadCommand, 'do'>>,
): Promise<void> {
  if (useUsers.getState().isStarting) return;
  setStarting(true);
  const transport = sessionTransport({ run: true, hurry: true });
  const sender = new Sender({
    order: (order) => session.order(order),
    request: (request) => transport.request(request),
  });
  try {
    await untilApplied();
    // A single request would keep the caption from the load.
    player.clear();
    session.separate();
    const command = { do: 'load', ...(await session.together(() => commandOf(sender))) } as const;
    await session.order({ ask: 'command', command, continues: sender.added !== undefined });
    await session.caughtUp();
    director.play();
    if (sender.added === 'example') showExampleNote();
    setStarting(false);
  } catch (error) {
    setStarting(false, failureText(error));
  }
}

/** A link may name a Service, and Over time is about one workload. The browser's address may not lead there. */
export function aimOfScreen(sender: Sender): Promise<Aim> {
  const { view, show, subject, users, target, client } = currentScreen();
  if (users && target) return sender.between({ service: target, client });
  const { facts } = useApplication.getState();
  const watched = view === 'application' && show === 'time' && facts && serviceOf(facts, subject);
  if (watched) return sender.between({ service: parseKey(watched.key).fullName, client: '' });
  const { typed } = useRequest.getState();
  if (typed && view === 'application') return sender.typed(typed);
  return sender.usual(addressIn(useRequest.getState()), mayAddExample());
}

/** Starts users' requests. */
export function sendRequests(): Promise<void> {
  return startLoad(async (sender) => ({ ...(await aimOfScreen(sender)), perSecond: PER_SECOND }));
}
