import { translate } from '../../../base/kit/translate.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import type { SettingFacts } from '../readSetting.ts';
import { currentParties, openTraffic, readSetting } from '../readSetting.ts';

/** The rules that lead from a client to a Service's Pods. */
export const entry: PictureEntry<SettingFacts> = {
  texts: ['path'],
  open: (picture) => openTraffic('path', picture),
  current: (screen) => ({ ...currentParties(screen), services: screen.services }),
  read: readSetting,
  values: ({ setting: { mode, backends } }) => ({
    mode,
    endpoints: backends.filter((pod) => pod.eligible).length,
  }),
  sentence: ({ setting: { node, mode, service } }) =>
    translate('path:resting', { node: node.name, mode, service: service.name }),
  drawing: async () => (await import('./RestingPath.tsx')).RestingPath,
};
