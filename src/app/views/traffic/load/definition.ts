import { translate } from '../../../base/kit/translate.ts';
import { modeOf } from './readings.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { currentParties, openTraffic, readSetting } from '../readSetting.ts';
import type { LoadFacts } from './RunLoad.tsx';
import { programmed, PROGRAMMING } from './programmed.ts';
import type { LoadFields } from './traits.ts';
import { clusterOfRows } from '../../../base/stores/ClusterView.ts';
import { leftPod, standingOf } from './standing.ts';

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
    const { order } = source;
    const { parties, count } = await readSetting(source);
    const { target } = parties;
    if (!target) return undefined;
    const course = await order({ ask: 'loadCourse', key: `${target.namespace}/${target.name}` });
    const { node } = course;
    const { pods, components } = clusterOfRows(await order({ ask: 'rows' }));
    const left = leftPod(pods.values(), target);
    const table = left && (await order({ ask: 'connections', node }));
    const standing = standingOf(left, table, components[`${node}/kube-proxy`]?.detail);
    return { course, standing, newest: programmed(await order(PROGRAMMING)), services: count.own };
  },
  values,
  sentence(facts) {
    if (!facts) return translate('runScene:noService');
    const all = values(facts);
    return translate(all.mode ? 'runScene:latency' : 'runScene:noResponse', all);
  },
  drawing: async () => (await import('./RunLoad.tsx')).RunLoad,
};
