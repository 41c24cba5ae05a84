import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { usePicture } from '../gateway/usePicture.ts';
import type { Setting } from './layout/Drawing.ts';

const TEXTS = ['diagram', 'change', 'ruleMarks'] as const;
const WITH_GATEWAYS = [...TEXTS, 'gateway'] as const;
const TEXTS_MAX = 5_000;

/** Caches a translation, which would otherwise take most of a layout's time. */
function remembered(t: Setting['t']): Setting['t'] {
  const texts = new Map<string, string>();
  return (key, values) => {
    const id = values ? key + Object.values(values).join('\n') : key;
    if (texts.size >= TEXTS_MAX) texts.clear();
    if (!texts.has(id)) texts.set(id, t(key, values));
    return texts.get(id)!;
  };
}

/** The part of a setting that is the same for every diagram of the page. */
export type Wording = Pick<Setting, 't' | 'language' | 'chip' | 'gatewayPicture'>;

/** Returns the texts and chips of a layout, and the code for Gateways once it has loaded. */
export function useWording(hasGateways: boolean): Wording {
  const { t, i18n, ready } = useTranslation(hasGateways ? WITH_GATEWAYS : TEXTS);
  const picture = usePicture(hasGateways);
  const gatewayPicture = ready ? picture : undefined;
  const language = i18n.language === 'ko' ? 'ko' : 'en';
  return useMemo(() => {
    const say = remembered((key, values) => t(key, { ...values }));
    return { t: say, language, chip: workloadNamed, gatewayPicture };
  }, [t, language, gatewayPicture]);
}
