import { useValue } from '../actions.ts';
import { requiredReferences } from '../references.ts';
import type { Rule } from '../Rule.ts';
import { similarName } from '../similarName.ts';
import { code } from '../wording.ts';

export const configKeyMissing: Rule<'workload'> = {
  id: 'config-key-missing',
  of: 'workload',
  find: (w) =>
    requiredReferences(w).flatMap(({ kind, name, keys }) => {
      const other = w.keyOf(kind, name);
      const source = w.evidence.get<{ data?: object; binaryData?: object }>(other);
      if (!source) return [];
      const present = Object.keys({ ...source.data, ...source.binaryData });
      return keys.flatMap(({ key, field }) => {
        if (present.includes(key)) return [];
        const meant = similarName(key, present);
        const has = meant === undefined ? undefined : code(meant);
        const says = {
          en: `**${name} has no key ${code(key)}${has ? `;** it has ${has}.` : '.**'}`,
          ko: `**${name}에 ${code(key)} 키가 없습니다.**${has ? ` ${has}[은/는] 있습니다.` : ''}`,
        };
        const action = w.replacesPods ? useValue(w.key, [field], meant) : undefined;
        return {
          field,
          says,
          other,
          pods: w.pods,
          action,
          ...(!action && { identity: `${other} ${key}` }),
        };
      });
    }),
};
