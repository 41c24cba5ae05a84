import { secretsOf } from '../certificates.ts';
import type { Rule } from '../Rule.ts';
import { code, plain } from '../wording.ts';

const ERROR_MAX = 120;

export const certificateInvalid: Rule<'gateway' | 'ingress'> = {
  id: 'certificate-invalid',
  of: ['gateway', 'ingress'],
  find: ({ certificates, evidence, key: owner }) =>
    certificates
      .flatMap((use) => secretsOf(evidence, use))
      .flatMap(({ key, name, field, error }) => {
        if (error === undefined) return [];
        const why = plain(error, ERROR_MAX);
        const says = {
          en: `**The Secret ${code(name)} has no valid certificate and key pair:** ${why}.`,
          ko: `**Secret ${code(name)}에 짝이 맞는 인증서와 키가 없습니다.** ${why}`,
        };
        return { field, other: key, identity: `${owner} ${key}`, says };
      }),
};
