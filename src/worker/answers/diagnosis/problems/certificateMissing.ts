import { parseKey } from '../../../../protocol/keys.ts';
import { useValue } from '../actions.ts';
import { secretsOf } from '../certificates.ts';
import type { Rule } from '../Rule.ts';
import { similarName } from '../similarName.ts';
import { butThereIs, code } from '../wording.ts';

export const certificateMissing: Rule<'gateway' | 'ingress'> = {
  id: 'certificate-missing',
  of: ['gateway', 'ingress'],
  find: ({ certificates, evidence, key: owner }) =>
    certificates
      .flatMap((use) => secretsOf(evidence, use))
      .filter(({ certificate, error }) => !certificate && error === undefined)
      .map(({ key, name, field }, _, all) => {
        const others = evidence
          .list<{ type?: string; metadata: { name: string } }>('Secret', parseKey(key).namespace)
          .filter(({ type }) => type === 'kubernetes.io/tls');
        const meant = similarName(
          name,
          others.map((s) => s.metadata.name),
        );
        const { en, ko } = butThereIs(meant);
        const fields = all.flatMap((s) => (s.key === key ? [s.field] : []));
        return {
          field,
          other: key,
          identity: `${owner} ${key}`,
          says: {
            en: `**The certificate’s Secret ${code(name)} does not exist${en}`,
            ko: `**인증서를 담을 Secret ${code(name)}[이/가] 없습니다.**${ko}`,
          },
          action: useValue(owner, fields, meant),
        };
      }),
};
