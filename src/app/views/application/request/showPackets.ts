import type { Journey } from '../../../../protocol/journey.ts';
import { showView } from '../../../base/stores/viewStore.ts';
import { loadActions } from '../../traffic/view/loadActions.ts';

/** Opens Traffic with the connection of a stop, or with the nearest one that went to a Service. */
export async function showPackets({ root, stops }: Journey, stop: number): Promise<void> {
  const nearest = [...stops.slice(stop), ...stops.slice(0, stop).toReversed()];
  const sender = nearest.find((s) => s.sender)?.sender;
  const back = { text: 'request:back', act: () => showView('application') } as const;
  if (sender) (await loadActions())?.showRequest({ root, sender }, back);
}
