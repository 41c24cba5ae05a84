import type { Pace } from '../../../protocol/Pace.ts';
import { director } from '../stores/Director.ts';
import { showPace } from '../stores/viewStore.ts';
import { session } from './session.ts';

/** Sets the pace in the page and in the worker. */
export function choosePace(pace: Pace): void {
  showPace(pace);
  session.send({ type: 'pace', pace });
  director.paceChanged(pace);
}
