import { backendPort } from '../../../../engine/addons/ingress/upstreams.ts';
import type { Service } from '../../../../engine/api/core/service/fields.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { useValue } from '../actions.ts';
import type { IngressSubject } from '../IngressSubject.ts';
import type { Rule } from '../Rule.ts';
import { only, similarName } from '../similarName.ts';
import { butThereIs, code } from '../wording.ts';

/** Names a Service that could be meant, which is `usable` if it is in the Ingress's namespace. */
function otherService(
  ingress: IngressSubject,
  name: string,
): (Worded & { usable?: string }) | undefined {
  const home = only(ingress.evidence.tagged(`service ${name}`))?.metadata?.namespace;
  if (home !== undefined)
    return {
      en: ` in ${ingress.namespace}.** This Ingress cannot use the Service in ${home}.`,
      ko: ` ${home}에는 있지만 Ingress는 자기 Namespace의 Service만 쓸 수 있습니다.`,
    };
  const own = only(ingress.namesOf('Service').filter((one) => one !== 'kubernetes'));
  if (own === undefined || ingress.backends.some((b) => b.name === own)) return undefined;
  const service = ingress.evidence.get<Service>(ingress.keyOf('Service', own));
  const ports = ingress.backends.filter((b) => b.name === name).map(({ port }) => port);
  if (!ports.every((port) => backendPort(service, port?.name ?? port?.number))) return undefined;
  return {
    en: `.** Your only Service here is ${code(own)}.`,
    ko: ` 여기에 만든 Service는 ${code(own)}뿐입니다.`,
    usable: own,
  };
}

export const ingressServiceMissing: Rule<'ingress'> = {
  id: 'ingress-service-missing',
  of: 'ingress',
  find: (ingress) =>
    ingress.backends.flatMap(({ key, name = '', field: at }) => {
      if (ingress.evidence.get(key)) return [];
      const meant = similarName(name, ingress.namesOf('Service'));
      const other = meant ? undefined : otherService(ingress, name);
      const { en, ko } = other ?? butThereIs(meant);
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
        action: useValue(ingress.key, fields, meant ?? other?.usable),
      };
    }),
};
