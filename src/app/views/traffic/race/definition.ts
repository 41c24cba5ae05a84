import { runners } from './runners.ts';
import { translate } from '../../../base/kit/translate.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import type { SettingFacts } from '../readSetting.ts';
import { readSetting } from '../readSetting.ts';

function values({ setting: { mode }, count }: SettingFacts) {
  const all = runners(count.services, 'iptables-legacy');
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
  read: readSetting,
  values,
  sentence: (facts) => translate('runScene:latency', values(facts)),
  drawing: async () => (await import('./RunRace.tsx')).RunRace,
};
