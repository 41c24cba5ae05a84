import { nameConflictOf } from '../ObjectIndex.ts';
import type { Rule } from '../Rule.ts';
import { MESSAGE_MAX, plain } from '../wording.ts';

/** A CustomResourceDefinition has the condition `NamesAccepted=False`. */
export const definitionConflict: Rule<'definition'> = {
  id: 'crd-name-conflict',
  of: 'definition',
  find({ object, name }) {
    const conflict = nameConflictOf(object);
    if (!conflict) return [];
    const why = plain(conflict.message ?? '', MESSAGE_MAX);
    const says = {
      en: `**The API server does not accept the names of the CustomResourceDefinition ${name}:** ${why}. Each name must be unique within its group.`,
      ko: `**API 서버가 CustomResourceDefinition ${name}의 이름을 받아들이지 않습니다.** 이름은 그룹 안에서 겹치면 안 됩니다. ${why}`,
    };
    return [{ field: ['spec', 'names'], says }];
  },
};
