import { kindAndName, parseKey } from '../../../../protocol/keys.ts';
import { literals } from '../../../../protocol/markup.ts';
import { translate } from '../../../base/kit/translate.ts';
import { subjectKey } from '../../../panels/access/grants.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { load } from '../../../panels/access/panel.ts';
import { type AccessFacts, readAccess } from './readAccess.ts';
import { shownAt } from '../../../base/picture/shownAt.ts';
import type { AccessFields } from './traits.ts';

const countSubjects = ({ grants }: AccessFacts): number =>
  new Set(grants.map(({ subject }) => subjectKey(subject))).size;

/** What RBAC allows. */
export const entry: PictureEntry<AccessFacts, AccessFields> = {
  ...shownAt({ view: 'application', show: 'access' }, { subject: 'subject', access: 'access' }),
  read: readAccess,
  values: (facts) => ({
    allowed: Math.sign(facts.grants.length),
    subjects: countSubjects(facts),
    permissions: facts.scopes
      .flatMap(({ cells }) => cells)
      .filter(({ grants }) => grants.length > 0).length,
  }),
  sentence(facts, { subject }) {
    const {
      request,
      grants: [grant],
    } = facts;
    if (!subject)
      return translate('runPicture:access.subjects', {
        ...literals({ request }),
        count: countSubjects(facts),
      });
    const values = literals({
      request,
      name: parseKey(subject).name,
      binding: kindAndName(grant?.binding ?? ''),
    });
    return translate(grant ? 'runPicture:access.granted' : 'runPicture:access.denied', values);
  },
  drawing: async () => (await import('./RunAccess.tsx')).RunAccess,
  live: load,
};
