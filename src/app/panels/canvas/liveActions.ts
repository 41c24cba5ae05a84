import { navigate } from '../../base/screen/navigate.ts';
import { showScheduling } from '../../base/session/showScheduling.ts';
import { needEveryFrame } from '../../base/stores/everyFrame.ts';
import { isPlain } from '../../base/stores/motion.ts';
import { can } from '../../base/stores/permissions.ts';
import { readTime, useTime } from '../../base/stores/timeStore.ts';
import { hover, openTab, select, unfoldSystem } from '../../base/stores/viewStore.ts';
import type { Clock } from './drawing/MapClock.ts';
import type { MapActions } from './drawing/MapControls.ts';

/** The clock of the page's cluster. */
export const LIVE_CLOCK: Clock = {
  read: readTime,
  follow: useTime.subscribe,
  needEveryFrame,
  isHurried: isPlain,
};

/** What the parts of the live map do. */
export const LIVE_ACTIONS: MapActions = {
  select,
  hover,
  selectPod(pod) {
    select(pod.uid);
    if (pod.node === '' && can('seeInside')) showScheduling(pod);
  },
  openDisk({ uid, name }) {
    // Where the picture of a volume is not available, the inspector tells about it.
    if (!can('seeCauses') || !can('switchViews')) return select(uid);
    navigate({
      view: 'application',
      show: 'storage',
      subject: `PersistentVolume/${name}`,
      select: '',
    });
  },
  unfoldSystem: () => unfoldSystem(true),
  openControlPlane: () => openTab('controlplane'),
};
