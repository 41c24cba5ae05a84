import { translate } from '../../base/kit/translate.ts';
import { wasLeft } from '../../base/stores/failureStore.ts';
import { Obstacle } from './view/TrafficDriver.ts';

/** Returns why a change of the cluster has failed; '' if the user has left that moment. */
export function failureText(error: unknown): string {
  if (wasLeft(error)) return '';
  if (!(error instanceof Obstacle)) return error instanceof Error ? error.message : String(error);
  const { reason, message } = error;
  return translate(`trafficView:obstacle.${reason}`, { message }).replaceAll('**', '');
}
