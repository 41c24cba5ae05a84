import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { translate } from '../../../base/kit/translate.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { readRequests, requestValues } from '../../../base/picture/readAction.ts';
import { openTraffic } from '../readSetting.ts';
import type { RequestsFields } from './traits.ts';

/** The action's requests in a row: their results, or the Pods that responded. */
export const entry: PictureEntry<readonly RequestPath[], RequestsFields> = {
  open: (picture) => openTraffic('path', picture),
  read: async (source) => source.action.requests ?? readRequests(source),
  values: requestValues,
  sentence: (requests) => translate('runScene:requests', requestValues(requests)),
  drawing: async () => (await import('./RunRequests.tsx')).RunRequests,
};
