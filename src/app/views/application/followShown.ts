import { showSubview, useApplication } from '../../base/stores/applicationStore.ts';
import { podNamed } from './readApplication.ts';

/** Opens the awaited Pod as soon as it exists. Returns how to stop. */
export function followShown(): () => void {
  return useApplication.subscribe(({ facts, awaitedPod }) => {
    const found = awaitedPod && podNamed(facts, awaitedPod);
    if (found) showSubview('pod', found);
  });
}
