import { useValue } from '../actions.ts';
import { isNotDue } from '../refusal.ts';
import type { Action, Rule } from '../Rule.ts';
import { intendedName } from '../../../../engine/api/helpers/isSlip.ts';
import { code } from '../wording.ts';

export const serviceAccountMissing: Rule<'workload'> = {
  id: 'service-account-missing',
  of: 'workload',
  find(w) {
    const { serviceAccountName: name = 'default' } = w.spec;
    const other = w.keyOf('ServiceAccount', name);
    if (name === 'default' || (w.lacking === 0 && !isNotDue(w)) || w.evidence.get(other)) return [];
    const field = [...w.field, 'serviceAccountName'];
    const meant = w.replacesPods ? intendedName(name, w.namesOf('ServiceAccount')) : undefined;
    const metadata = { name, namespace: w.namespace };
    const create: Action = {
      button: { en: 'Create it', ko: '만들기' },
      remedy: { do: 'create', manifest: { apiVersion: 'v1', kind: 'ServiceAccount', metadata } },
    };
    const says = {
      en: `**There is no ServiceAccount ${code(name)},** so the Pods of ${w.name} cannot be created.`,
      ko: `**ServiceAccount ${code(name)}[이/가] 없어** ${w.name}의 Pod 생성이 거부됩니다.`,
    };
    return [
      { field, says, other, identity: other, action: useValue(w.key, [field], meant) ?? create },
    ];
  },
};
