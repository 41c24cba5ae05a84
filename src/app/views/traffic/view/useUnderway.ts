import { useScene } from '../../../base/stores/sceneStore.ts';
import { useTrafficTab } from '../../../base/stores/trafficTab.ts';
import { stepsOf } from '../path/steps.ts';
import { useTraffic } from './trafficStore.ts';

/** Returns the id of the request whose result is withheld, until its last step begins. */
export function useUnderway(): string | undefined {
  const request = useTraffic((s) => (s.request?.id === s.withheld ? s.request : undefined));
  const later = useTraffic((s) => s.later);
  const isShown = useTrafficTab((s) => s.leg === 'service');
  const last = request && isShown ? stepsOf(request, later).length - 1 : 0;
  return useScene((s) => s.owner === 'path' && s.beat < last) ? request?.id : undefined;
}
