import { translate } from '../../../base/kit/translate.ts';
import { modeOf } from './readings.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { currentParties, openTraffic, readSetting } from '../readSetting.ts';
import type { LoadFacts } from './RunLoad.tsx';
import { withTexts } from '../../../base/i18n/withTexts.ts';
import { PROGRAMMING } from './programmed.ts';

function values({ periods }: LoadFacts) {
  const last = periods.at(-1);
  const failed = periods
    .flatMap(({ points }) => points)
    .reduce((sum, point) => sum + point.failed, 0);
  return {
    failed,
    ...(last?.times && { mode: modeOf(last), latency: Math.round(last.times.p50) }),
  };
}

/** The response times of a Pod's load on a Service. */
export const entry: PictureEntry<LoadFacts> = {
  texts: ['load', 'trafficView', 'runScene'],
  open: (picture) => openTraffic('load', picture),
  current: (screen) => ({ ...currentParties(screen), client: screen.client }),
  async read(source) {
    const { keep } = source;
    const { parties, setting, count } = await readSetting(source);
    const key = `${setting.service.namespace}/${setting.service.name}`;
    const { periods, node } = await keep({ ask: 'loadCourse', key });
    await Promise.all([
      keep({ ask: 'rows' }),
      keep({ ask: 'connections', node }),
      keep(PROGRAMMING),
    ]);
    const drawn = periods.filter(({ points }) => points.length > 0);
    return { parties, setting, periods: drawn, services: count.own };
  },
  values,
  sentence: (facts) =>
    translate(
      facts.periods.at(-1)?.times ? 'runScene:latency' : 'runScene:noResponse',
      values(facts),
    ),
  drawing: async () => (await import('./RunLoad.tsx')).RunLoad,
  panel: withTexts(
    ['path', 'race', 'loadResults', 'finder'],
    async () => (await import('./LoadPanel.tsx')).LoadPanel,
  ),
};
