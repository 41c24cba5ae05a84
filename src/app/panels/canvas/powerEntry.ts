import type { MenuEntry } from '../../base/kit/LazyMenu.tsx';
import type { Translate } from '../../base/kit/translate.ts';
import { switchPower } from '../../base/session/actions.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { isSwitchedOn } from '../../base/stores/isSwitchedOn.ts';
import { powerText } from './powerText.ts';

/** Returns the action that switches `zone=NAME` or `control-plane` to its other state. */
export function powerEntry(target: string, t: Translate<'canvas'>): MenuEntry {
  const isOn = isSwitchedOn(readCluster(), target);
  const { text, params } = powerText(target, !isOn);
  return {
    id: `power/${target}`,
    label: t(text, params),
    danger: isOn,
    act: () => switchPower(target, !isOn),
  };
}
