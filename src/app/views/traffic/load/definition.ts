import { translate } from '../../../base/kit/translate.ts';
import { modeOf } from './readings.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { readSetting } from '../readSetting.ts';
import type { LoadFacts } from './RunLoad.tsx';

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
  async read(source) {
    const {
      setting: { service },
      count,
    } = await readSetting(source);
    const { periods } = await source.order({
      ask: 'loadCourse',
      key: `${service.namespace}/${service.name}`,
    });
    return { periods: periods.filter(({ points }) => points.length > 0), services: count.own };
  },
  values,
  sentence: (facts) =>
    translate(
      facts.periods.at(-1)?.times ? 'runScene:latency' : 'runScene:noResponse',
      values(facts),
    ),
  drawing: async () => (await import('./RunLoad.tsx')).RunLoad,
};
