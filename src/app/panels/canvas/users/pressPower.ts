import { switchPower } from '../../../base/session/actions.ts';
import { director } from '../../../base/stores/Director.ts';

/** Switches something off or on. Users notice that only while the clock runs, so it starts the clock too. */
export function pressPower(target: string, isOn: boolean): void {
  switchPower(target, isOn);
  director.play();
}
