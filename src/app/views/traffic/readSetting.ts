import { parseKey } from '../../../protocol/keys.ts';
import { readServiceCount } from './services/readServiceCount.ts';
import { questionOf } from './view/TrafficDriver.ts';
import type { PictureSource } from '../../base/picture/PictureEntry.ts';
import type { ViewFields } from '../../base/picture/ViewProps.ts';
import type { Screen } from '../../base/screen/Screen.ts';
import type { TrafficTab } from '../../base/stores/trafficTab.ts';
import { useTraffic } from './view/trafficStore.ts';

type TrafficFields = Pick<ViewFields, 'select' | 'client' | 'services' | 'backend'>;

function partiesIn({ select = '', client = '' }: TrafficFields) {
  const { kind, fullName } = parseKey(select);
  return { target: kind === 'Service' ? fullName : '', client };
}

/** Returns the screen of a tab of Traffic, with a picture's Service, its client and what it assumes. */
export function openTraffic(tab: TrafficTab, picture: TrafficFields): Partial<Screen> {
  const { services = 0, backend, select } = picture;
  // A picture of a node does not depend on the parties, so they stay.
  const parties = !select?.startsWith('Node/') && partiesIn(picture);
  return { view: 'traffic', tab, ...parties, services, ...(backend && { backend }) };
}

/** Returns the fields for the Service and the client that the view shows. */
export function currentParties(screen: Screen) {
  const { target, client = screen.client } = useTraffic.getState().parties ?? {};
  const name = target ? `${target.namespace}/${target.name}` : screen.target;
  return { select: name && `Service/${name}`, client };
}

/** Reads the rules and backends that a request to the selected Service would meet, if there is one, and the number of Services. */
export async function readSetting({ order, picture }: PictureSource<TrafficFields>) {
  const { target: service, client } = partiesIn(picture);
  const parties = await order({ ask: 'parties', service, client });
  const setting = await order({ ask: 'restingPath', of: questionOf(parties) });
  return { parties, setting, count: await readServiceCount(order, picture.services) };
}

/** What the view `race` draws. */
export type SettingFacts = Awaited<ReturnType<typeof readSetting>>;
