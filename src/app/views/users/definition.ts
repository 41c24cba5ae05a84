import { parseKey } from '../../../protocol/keys.ts';
import { hasFailed } from '../../../protocol/outcome.ts';
import { withMarks } from '../../../protocol/users.ts';
import { translate } from '../../base/kit/translate.ts';
import type { PictureEntry } from '../../base/picture/PictureEntry.ts';
import type { LoadFacts } from './RunLoad.tsx';
import type { LoadFields } from './traits.ts';

function values(facts: LoadFacts | undefined) {
  const { totals = [], modes = [] } = facts?.users ?? {};
  const failed = totals.reduce(
    (sum, { result, calls }) => sum + (result === 'connected' || hasFailed(result) ? calls : 0),
    0,
  );
  const last = modes.at(-1);
  return {
    failed,
    ...(last && last.medianUs > 0 && { mode: last.mode, latency: Math.round(last.medianUs) }),
  };
}

function serviceIn({ select = '' }: LoadFields): string {
  const { kind, fullName } = parseKey(select);
  return kind === 'Service' ? fullName : '';
}

/** The strip of what users get, by itself. */
export const entry: PictureEntry<LoadFacts | undefined, LoadFields> = {
  open: (picture) => ({
    view: 'cluster',
    users: true,
    target: serviceIn(picture),
    client: picture.client ?? '',
  }),
  async read({ order, picture }) {
    const { service } = await order({ ask: 'parties', service: serviceIn(picture), client: '' });
    const users = await order({ ask: 'users', service, isFitted: true });
    return users || service !== '' ? { users } : undefined;
  },
  values,
  unexplained: (facts) => facts && { users: facts.users && withMarks(facts.users, () => false) },
  sentence(facts) {
    if (!facts) return translate('runScene:noService');
    const all = values(facts);
    return translate(all.mode ? 'runScene:latency' : 'runScene:noResponse', all);
  },
  drawing: async () => (await import('./RunLoad.tsx')).RunLoad,
};
