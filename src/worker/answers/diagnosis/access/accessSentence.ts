import type { Access } from '../../../../engine/api/rbac/Access.ts';
import type { RulingOf } from '../../../../protocol/effects.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { code, followedBy, plain } from '../wording.ts';

const resourceOf = ({ resource, subresource, path }: Access): string =>
  path || (subresource ? `${resource}/${subresource}` : resource);

/** Returns `list services` as code. The object's name is left out, since it may come from a Secret. */
export function accessText(access: Access): string {
  return code(`${access.verb} ${resourceOf(access)}`);
}

function named(key: string): string {
  const { kind, name } = parseKey(key);
  return `${kind} ${plain(name)}`;
}

function causeOf({ required, found: { account, near } }: RulingOf<'access'>): Worded {
  const binding = 'binding' in near ? named(near.binding) : '';
  const role = 'role' in near ? named(near.role) : '';
  switch (near.is) {
    case 'roleMissing':
      return {
        en: `The ${binding} refers to the ${role}, which does not exist.`,
        ko: `${binding}[이/가] 참조하는 ${role}[이/가] 없습니다.`,
      };
    case 'roleUnbound':
      return {
        en: `The ${role} allows it, but has no RoleBinding.`,
        ko: `${role}에 이 권한이 있지만 RoleBinding이 없습니다.`,
      };
    case 'ruleLacks': {
      if (near.list === 'resourceNames')
        return {
          en: `The ${role} allows it only for the objects in \`resourceNames\`.`,
          ko: `${role}[은/는] \`resourceNames\`에 적힌 오브젝트만 허용합니다.`,
        };
      const { verb, group } = required;
      const values = { verbs: verb, apiGroups: group || '""', resources: resourceOf(required) };
      const [value, list] = [code(values[near.list]), code(near.list)];
      return {
        en: `The ${role} lacks ${value} in its ${list}.`,
        ko: `${role}의 ${list}에 ${value} 항목이 없습니다.`,
      };
    }
    case 'otherSubject': {
      const { namespace } = parseKey(near.subject);
      const home = namespace === parseKey(account).namespace ? '' : plain(namespace);
      return {
        en: `The ${binding} names the ${named(near.subject)}${home && ` in ${home}`} instead.`,
        ko: `${binding}의 대상은 ${home && `${home} 네임스페이스의 `}${named(near.subject)}입니다.`,
      };
    }
    case 'otherScope': {
      const { namespace } = parseKey(near.binding);
      return {
        en: `The ${binding} applies only in ${namespace}.`,
        ko: `${binding}[은/는] ${namespace} 네임스페이스에만 적용됩니다.`,
      };
    }
    case 'none':
      return {
        en: 'No binding grants it that permission.',
        ko: '이 권한을 부여하는 바인딩이 없습니다.',
      };
  }
}

/** Says which permission a ServiceAccount lacks, and what nearly grants it. */
export function accessSentence(ruling: RulingOf<'access'>): Worded {
  const { required, found } = ruling;
  const [who, what, at] = [named(found.account), accessText(required), plain(required.namespace)];
  const lead = {
    en: `**The ${who} cannot ${what} ${at ? `in ${at}` : 'at the cluster scope'}.**`,
    ko: `**${who}에는 ${at ? `${at} 네임스페이스` : '클러스터 범위'}의 ${what} 권한이 없습니다.**`,
  };
  return followedBy(lead, causeOf(ruling));
}
