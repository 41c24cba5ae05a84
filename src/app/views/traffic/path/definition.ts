import { translate } from '../../../base/kit/translate.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import type { PathProps } from './PathProps.ts';
import { currentParties, openTraffic, readSetting } from '../readSetting.ts';
import type { PathFields } from './traits.ts';

/** The rules that lead from a client to a Service's Pods. */
export const entry: PictureEntry<PathProps | undefined, PathFields> = {
  open: (picture) => openTraffic('path', picture),
  current: (screen) => ({ ...currentParties(screen), services: screen.services }),
  async read(source) {
    const { setting, count } = await readSetting(source);
    return setting && { setting, count };
  },
  values: (facts) => ({
    mode: facts?.setting.mode ?? 'none',
    endpoints: facts?.setting.backends.filter((pod) => pod.eligible).length ?? 0,
  }),
  sentence(facts) {
    if (!facts) return translate('runScene:noService');
    const { node, mode, service } = facts.setting;
    return translate('path:resting', { node: node.name, mode, service: service.name });
  },
  drawing: async () => (await import('./RunPath.tsx')).RestingPath,
};
