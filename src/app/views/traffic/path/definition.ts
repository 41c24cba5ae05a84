import { translate } from '../../../base/kit/translate.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import type { SettingFacts } from '../readSetting.ts';
import { currentParties, openTraffic, readSetting } from '../readSetting.ts';

/** The rules that lead from a client to a Service's Pods. */
export const entry: PictureEntry<SettingFacts> = {
  texts: ['path', 'runScene'],
  open: (picture) => openTraffic('path', picture),
  current: (screen) => ({ ...currentParties(screen), services: screen.services }),
  read: readSetting,
  values: ({ setting }) => ({
    ...(setting && { mode: setting.mode }),
    endpoints: setting?.backends.filter((pod) => pod.eligible).length ?? 0,
  }),
  sentence({ setting }) {
    if (!setting) return translate('runScene:noService');
    const { node, mode, service } = setting;
    return translate('path:resting', { node: node.name, mode, service: service.name });
  },
  drawing: async () => (await import('./RestingPath.tsx')).RestingPath,
};
