import { fastestUs, runners } from './runners.ts';
import { translate } from '../../../base/kit/translate.ts';
import type { PictureEntry, PictureFacts } from '../../../base/picture/PictureEntry.ts';
import type { SettingFacts } from '../readSetting.ts';
import { openTraffic, readSetting } from '../readSetting.ts';
import { FIRST_SCREEN } from '../../../base/screen/screenFields.ts';
import type { RaceFields } from './traits.ts';
import { clusterOfRows } from '../../../base/stores/ClusterView.ts';
import { hasOnlyBuiltIn } from '../services/hasOnlyBuiltIn.ts';
import type { RaceFacts } from './RunRace.tsx';

function values({ setting, count }: SettingFacts, { backend }: RaceFields): PictureFacts['values'] {
  // The modes can be compared without a Service, but then none of them is the cluster's.
  if (!setting) return {};
  const { mode } = setting;
  const all = runners(count.services, backend ?? FIRST_SCREEN.backend);
  const { total, rules } = all.find((runner) => runner.mode === mode)!;
  const ratio = total / fastestUs(all);
  return {
    mode,
    latency: Math.round(total),
    inRules: Math.round(rules),
    ratio: Number(ratio.toFixed(1)),
  };
}

/** A new connection in each mode. The values are those of the cluster's mode. */
export const entry: PictureEntry<RaceFacts, RaceFields> = {
  open: (picture) => openTraffic('race', picture),
  current: ({ target, client, services, backend }) => ({
    select: target && `Service/${target}`,
    client,
    services,
    backend: backend !== FIRST_SCREEN.backend && backend,
  }),
  async read(source) {
    const cluster = clusterOfRows(await source.order({ ask: 'rows' }));
    return { ...(await readSetting(source)), isBuiltIn: hasOnlyBuiltIn(cluster) };
  },
  values,
  sentence: (facts, picture) =>
    translate(facts.setting ? 'runScene:latency' : 'runScene:noService', values(facts, picture)),
  drawing: async () => (await import('./RunRace.tsx')).RunRace,
};
