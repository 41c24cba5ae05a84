import { session } from '../../base/session/session.ts';
import { director } from '../../base/stores/Director.ts';
import { cueOf } from './sceneCues.ts';

/** Connects the director to the worker through the session. */
export function connectDirector(): void {
  const ignore = (): void => undefined;
  director.scenes.connect(cueOf);
  director.connect({
    play: () => session.play(),
    pause: () => session.pause(),
    stepHop: () => session.order({ ask: 'step', n: 1, of: 'hop' }).catch(ignore),
    stepEvent: () => void session.order({ ask: 'step', n: 1, of: 'event' }).catch(ignore),
    shown: (n) => session.send({ type: 'shown', n }),
    seek: (at, branch, undo = false) =>
      session.order({ ask: 'seek', at, undo, ...(branch === undefined ? {} : { branch }) }, true),
    lastChange: () => session.order({ ask: 'lastChange' }, true),
    recall: (root) =>
      session.order({ ask: 'trace', limit: 20_000, ...(root === undefined ? {} : { root }) }, true),
  });
}
