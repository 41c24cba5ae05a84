import { rfc3339 } from '../../../../engine/sim/rfc3339.ts';
import { secretsOf } from '../certificates.ts';
import type { Rule } from '../Rule.ts';
import { code } from '../wording.ts';

const dayOf = (us: number): string => rfc3339(us).slice(0, 10);

/** A certificate is outside of its dates by the cluster's clock. */
export const certificateExpired: Rule<'gateway' | 'ingress'> = {
  id: 'certificate-expired',
  of: ['gateway', 'ingress'],
  find: ({ certificates, evidence, key: owner }) =>
    certificates
      .flatMap((use) => secretsOf(evidence, use))
      .flatMap(({ key, name, field, certificate }) => {
        if (!certificate) return [];
        const { from, until } = certificate;
        const isEarly = !evidence.hasPassed(from);
        if (!isEarly && !evidence.hasPassed(until + 1)) return [];
        const says = isEarly
          ? {
              en: `**The certificate in ${code(name)} is not valid before ${dayOf(from)},** so clients reject it.`,
              ko: `**${code(name)}의 인증서는 ${dayOf(from)}부터 유효합니다.** 그때까지 클라이언트가 거부합니다.`,
            }
          : {
              en: `**The certificate in ${code(name)} expired on ${dayOf(until)},** so clients reject it.`,
              ko: `**${code(name)}의 인증서가 ${dayOf(until)}에 만료되어** 클라이언트가 거부합니다.`,
            };
        return { field, other: key, identity: `${owner} ${key}`, says };
      }),
};
