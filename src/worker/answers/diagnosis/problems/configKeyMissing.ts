import type { Worded } from '../../../../protocol/problems.ts';
import { inTemplate, useValue } from '../actions.ts';
import { requiredReferences, waitingMessages } from '../references.ts';
import type { Rule } from '../Rule.ts';
import { similarName } from '../similarName.ts';
import { code } from '../wording.ts';

function noKey(name: string, key: string, meant: string | undefined): Worded {
  const has = meant === undefined ? undefined : code(meant);
  return {
    en: `**${name} has no key ${code(key)}${has ? `.** It contains ${has}.` : '.**'}`,
    ko: `**${name}에 ${code(key)} 키가 없습니다.**${has ? ` ${has}[은/는] 있습니다.` : ''}`,
  };
}

function onlyBinary(name: string, key: string): Worded {
  return {
    en: `**${name} has ${code(key)} only in \`binaryData\`,** which environment variables cannot use.`,
    ko: `**${name}의 ${code(key)} 키는 \`binaryData\`에만 있어** 환경 변수로 쓸 수 없습니다.`,
  };
}

export const configKeyMissing: Rule<'workload'> = {
  id: 'config-key-missing',
  of: 'workload',
  find: (w) =>
    requiredReferences(w).flatMap(({ kind, name, keys }) => {
      const other = w.keyOf(kind, name);
      const isHidden = w.evidence.hides(kind, w.namespace);
      const source = isHidden ? {} : w.evidence.get<{ data?: object; binaryData?: object }>(other);
      if (!source) return [];
      const isReported = (key: string): boolean =>
        waitingMessages(w).some(
          (text) =>
            text === `couldn't find key ${key} in ${kind} ${w.namespace}/${name}` ||
            text.endsWith(`non-existent ${kind === 'Secret' ? 'secret' : 'config'} key: ${key}`),
        );
      const { data, binaryData = {} } = source;
      return keys.flatMap(({ key, field }) => {
        // The kubelet reads `binaryData` for files, but not for variables.
        const present = Object.keys({ ...data, ...(!field.includes('valueFrom') && binaryData) });
        if (isHidden ? !isReported(key) : present.includes(key)) return [];
        const isBinary = Object.hasOwn(binaryData, key);
        const meant = isBinary ? undefined : similarName(key, present);
        const says = isBinary ? onlyBinary(name, key) : noKey(name, key, meant);
        const action = inTemplate(w, useValue(w.key, [field], meant));
        return {
          field,
          says,
          other,
          pods: w.pods,
          action,
          ...(action?.remedy.do !== 'edit' && { identity: `${other} ${key}` }),
        };
      });
    }),
};
