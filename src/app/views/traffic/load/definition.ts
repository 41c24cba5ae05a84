import { translate } from '../../../base/kit/translate.ts';
import { modeOf } from './readings.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { currentParties, openTraffic, readSetting } from '../readSetting.ts';
import type { LoadFacts } from './RunLoad.tsx';
import { PROGRAMMING } from './programmed.ts';
import type { LoadFields } from './traits.ts';

function values(facts: LoadFacts | undefined) {
  const periods = facts?.course.periods.filter(({ points }) => points.length > 0) ?? [];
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
export const entry: PictureEntry<LoadFacts | undefined, LoadFields> = {
  open: (picture) => openTraffic('load', picture),
  current: (screen) => ({ ...currentParties(screen), client: screen.client }),
  async read(source) {
    const { order, keep } = source;
    const { parties, count } = await readSetting(source);
    const { target } = parties;
    if (!target) return undefined;
    const course = await order({ ask: 'loadCourse', key: `${target.namespace}/${target.name}` });
    await Promise.all([
      keep({ ask: 'rows' }),
      keep({ ask: 'connections', node: course.node }),
      keep(PROGRAMMING),
    ]);
    return { target, course, services: count.own };
  },
  values,
  sentence(facts) {
    if (!facts) return translate('runScene:noService');
    const all = values(facts);
    return translate(all.mode ? 'runScene:latency' : 'runScene:noResponse', all);
  },
  drawing: async () => (await import('./RunLoad.tsx')).RunLoad,
};
