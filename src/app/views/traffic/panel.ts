import { useEffect } from 'react';
import { setTrafficTab } from '../../base/stores/trafficTab.ts';
import { setDockOpen, showView } from '../../base/stores/viewStore.ts';

/** The tab `Traffic lab` is a shortcut to the load of the view Traffic. */
function LoadShortcut(): null {
  useEffect(() => {
    setTrafficTab('load');
    showView('traffic');
    setDockOpen(false);
  }, []);
  return null;
}

export const load = () => Promise.resolve(LoadShortcut);
