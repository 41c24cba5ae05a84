import { GATEWAY_GROUP } from '../../../../engine/api/gateway/fields.ts';
import { reportedBackends } from '../reportedBackends.ts';
import type { Rule } from '../Rule.ts';
import { code } from '../wording.ts';

export const grantMissing: Rule<'gateway' | 'route'> = {
  id: 'grant-missing',
  of: ['gateway', 'route'],
  find(subject) {
    if ('hasUnseenBackend' in subject && subject.hasUnseenBackend)
      return reportedBackends(subject, 'grant');
    const { references, evidence, object, namespace: own, key: owner } = subject;
    return references.flatMap(
      ({ ref: { group, kind, name, namespace = '' }, key, field, isDenied }) => {
        if (!isDenied) return [];
        const manifest = {
          apiVersion: `${GATEWAY_GROUP}/v1`,
          kind: 'ReferenceGrant',
          metadata: { name: `${own}-to-${kind.toLowerCase()}-${name}`, namespace },
          spec: {
            from: [{ group: GATEWAY_GROUP, kind: object.kind, namespace: own }],
            to: [{ group, kind, name }],
          },
        };
        const button = { en: 'Add a ReferenceGrant', ko: 'ReferenceGrant 추가하기' };
        const remedy = { do: 'create', manifest } as const;
        return {
          field: [...field, 'namespace'],
          other: key,
          identity: `${owner} ${key}`,
          says: {
            en: `**No ReferenceGrant in ${namespace} allows ${object.kind}s in ${own} to use the ${kind} ${code(name)}.**`,
            ko: `${own}의 ${object.kind}[이/가] ${kind} ${code(name)}[을/를] 쓰도록 허용하는 **ReferenceGrant가 ${namespace}에 없습니다.**`,
          },
          action: evidence.get(key) ? { button, remedy } : undefined,
        };
      },
    );
  },
};
