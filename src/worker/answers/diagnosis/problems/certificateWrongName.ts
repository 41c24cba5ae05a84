import type { Certificate } from '../../../../engine/api/certificates/Certificate.ts';
import { namesOfType } from '../../../../engine/api/certificates/Certificate.ts';
import { subjectValues } from '../../../../engine/api/certificates/placeholders.ts';
import { coversByCommonName, coversName } from '../../../../engine/api/certificates/verify.ts';
import { secretsOf } from '../certificates.ts';
import type { Rule } from '../Rule.ts';
import { code } from '../wording.ts';

function namesOf(certificate: Certificate): string {
  const names = namesOfType(certificate, 'DNS');
  return (names[0] ? names : subjectValues(certificate, 'CN')).join(', ') || certificate.subject;
}

/** A common name counts, as it does for curl. Wildcard hosts are not checked. */
export const certificateWrongName: Rule<'gateway' | 'ingress'> = {
  id: 'certificate-wrong-name',
  of: ['gateway', 'ingress'],
  find: ({ certificates, evidence }) =>
    certificates.flatMap((use) => {
      const secrets = secretsOf(evidence, use);
      const all = secrets.flatMap(({ certificate }) => certificate ?? []);
      const isCovered = (host: string): boolean =>
        all.some((c) => coversName(c, host) !== undefined || coversByCommonName(c, host));
      const host = use.hosts.find((h) => /^[^*]/.test(h) && !isCovered(h));
      if (!host || !all[0] || all.length < secrets.length) return [];
      const { key, name, field } = secrets[0]!;
      const valid = code(namesOf(all[0]));
      const says = {
        en: `**The certificate in ${code(name)} is not valid for ${code(host)},** only for ${valid}.`,
        ko: `**${code(name)}의 인증서는 ${code(host)}에 쓸 수 없습니다.** 인증서에 적힌 이름은 ${valid}입니다.`,
      };
      return { field, other: key, says };
    }),
};
