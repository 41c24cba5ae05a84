import { session } from '../../base/session/session.ts';
import { director } from '../../base/stores/Director.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { isOpen } from '../../base/item/itemStore.ts';
import { nameUndone } from '../../base/stores/playback.ts';
import { cueOf } from './sceneCues.ts';

/** Returns how many trace rows are read after a seek. A slide needs only the newest story. */
const rowsMax = (): number => (isOpen('lectureOnScreen') ? 3000 : 20_000);

/** Connects the director to the worker through the session. */
export function connectDirector(): void {
  director.scenes.connect(cueOf);
  director.connect({
    play: () => session.play(),
    pause: () => session.pause(),
    stepHop: () => session.order({ ask: 'step', n: 1, of: 'hop' }).catch(reportFailure),
    stepEvent: () => void session.order({ ask: 'step', n: 1, of: 'event' }).catch(reportFailure),
    shown: (n) => session.send({ type: 'shown', n }),
    seek: (at, branch, undo = false) =>
      session.order({ ask: 'seek', at, undo, ...(branch === undefined ? {} : { branch }) }, true),
    async lastChange() {
      const [at, action] = await Promise.all([
        session.order({ ask: 'lastChange' }, true),
        session.order({ ask: 'lastAction' }, true),
      ]);
      if (action) nameUndone(action);
      return at;
    },
    recall: (root) =>
      session.order(
        { ask: 'trace', limit: rowsMax(), ...(root === undefined ? {} : { root }) },
        true,
      ),
  });
}
