import { gatewayRefs } from '../../../../engine/addons/gateway/rules/attachments.ts';
import { targetKey } from '../../../../engine/addons/gateway/rules/references.ts';
import { setField, useValue } from '../actions.ts';
import type { Fault, Rule } from '../Rule.ts';
import { only, similarName } from '../similarName.ts';
import { butThereIs, code } from '../wording.ts';

export const routeGatewayMissing: Rule<'route'> = {
  id: 'route-gateway-missing',
  of: 'route',
  find: ({ object, evidence, key, namespace: own }) =>
    gatewayRefs(object).flatMap((ref): readonly Fault[] => {
      const other = `Gateway/${targetKey(object, ref)}`;
      if (evidence.get(other)) return [];
      const { name, namespace = own } = ref;
      const at = ['spec', 'parentRefs', object.spec.parentRefs!.indexOf(ref)];
      const field = [...at, 'name'];
      const home = only(evidence.tagged(`gateway ${name}`))?.metadata?.namespace;
      if (home !== undefined) {
        const says = {
          en: `**There is no Gateway ${code(name)} in ${namespace},** but there is one in ${home}.`,
          ko: `**${namespace}에는 Gateway ${code(name)}[이/가] 없습니다.** ${home}에는 있습니다.`,
        };
        const button = { en: `Use the one in ${home}`, ko: `${home}의 Gateway 쓰기` };
        return [{ field, other, says, action: setField(button, key, [...at, 'namespace'], home) }];
      }
      const names = evidence.list('Gateway', namespace).map((g) => g.metadata?.name ?? '');
      const meant = similarName(name, names) ?? only(names);
      const { en, ko } = butThereIs(meant);
      const says = {
        en: `**There is no Gateway ${code(name)}${en}`,
        ko: `**Gateway ${code(name)}[이/가] 없습니다.**${ko}`,
      };
      return [{ field, other, says, action: useValue(key, [field], meant) }];
    }),
};
