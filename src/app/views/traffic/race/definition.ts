import { runners } from './runners.ts';
import { translate } from '../../../base/kit/translate.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import type { SettingFacts } from '../readSetting.ts';
import { openTraffic, readSetting } from '../readSetting.ts';
import { withTexts } from '../../../base/i18n/withTexts.ts';
import type { ViewFields } from '../../../base/picture/ViewProps.ts';
import { FIRST_SCREEN } from '../../../base/screen/screenFields.ts';

function values({ setting: { mode }, count }: SettingFacts, { backend }: ViewFields) {
  const all = runners(count.services, backend ?? FIRST_SCREEN.backend);
  const { total, rules } = all.find((runner) => runner.mode === mode)!;
  const ratio = total / Math.min(...all.map((runner) => runner.total));
  return {
    mode,
    latency: Math.round(total),
    inRules: Math.round(rules),
    ratio: Number(ratio.toFixed(1)),
  };
}

/** A new connection in each mode of kube-proxy. The values are those of the cluster's mode. */
export const entry: PictureEntry<SettingFacts> = {
  texts: ['race', 'runScene'],
  open: (picture) => openTraffic('race', picture),
  current: ({ target, client, services, backend }) => ({
    select: target && `Service/${target}`,
    client,
    services,
    backend: backend !== FIRST_SCREEN.backend && backend,
  }),
  read: readSetting,
  values,
  sentence: (facts, picture) => translate('runScene:latency', values(facts, picture)),
  drawing: async () => (await import('./RunRace.tsx')).RunRace,
  panel: withTexts(['trafficView'], async () => (await import('./RaceCard.tsx')).RaceCard),
};
