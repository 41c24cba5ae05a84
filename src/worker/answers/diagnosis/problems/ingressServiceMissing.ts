import { useValue } from '../actions.ts';
import type { Rule } from '../Rule.ts';
import { only, similarName } from '../similarName.ts';
import { butThereIs, code } from '../wording.ts';

export const ingressServiceMissing: Rule<'ingress'> = {
  id: 'ingress-service-missing',
  of: 'ingress',
  find: (ingress) =>
    ingress.backends.flatMap(({ key, name = '', field: at }) => {
      if (ingress.evidence.get(key)) return [];
      const meant = similarName(name, ingress.namesOf('Service'));
      const home = only(ingress.evidence.tagged(`service ${name}`))?.metadata?.namespace;
      const { en, ko } =
        meant === undefined && home !== undefined
          ? {
              en: ` in ${ingress.namespace}.** This Ingress cannot use the Service in ${home}.`,
              ko: ` ${home}에는 있지만 Ingress는 자기 Namespace의 Service만 쓸 수 있습니다.`,
            }
          : butThereIs(meant);
      const field = [...at, 'name'];
      const fields = ingress.backends.filter((b) => b.key === key).map((b) => [...b.field, 'name']);
      return {
        field,
        other: key,
        identity: `${ingress.key} ${key}`,
        says: {
          en: `**There is no Service ${code(name)}${en}`,
          ko: `**Service ${code(name)}[이/가] 없습니다.**${ko}`,
        },
        action: useValue(ingress.key, fields, meant),
      };
    }),
};
