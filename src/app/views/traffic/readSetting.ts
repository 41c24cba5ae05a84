import { parseKey } from '../../../protocol/keys.ts';
import { readServiceCount } from './services/readServiceCount.ts';
import { questionOf } from './view/TrafficDriver.ts';
import type { PictureSource } from '../../base/picture/PictureEntry.ts';

/** Reads the rules and backends that a request to the selected Service would meet, and the number of Services. */
export async function readSetting({ order, picture }: PictureSource) {
  const { kind, fullName } = parseKey(picture.select ?? '');
  const parties = await order({
    ask: 'parties',
    service: kind === 'Service' ? fullName : '',
    client: '',
  });
  const setting = await order({ ask: 'restingPath', of: questionOf(parties) });
  if (!setting)
    throw new Error(`the view ${picture.view} needs a Service and a node with kube-proxy`);
  return { setting, count: await readServiceCount(order, picture.services) };
}

/** What the views `path` and `race` draw. */
export type SettingFacts = Awaited<ReturnType<typeof readSetting>>;
