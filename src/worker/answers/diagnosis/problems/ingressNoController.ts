import { NGINX_CONTROLLER } from '../../../../engine/api/networking/ingress/nginxAnnotations.ts';
import type { IngressClass } from '../../../../engine/api/networking/ingressclass/fields.ts';
import { writtenAt } from '../times.ts';
import { useValue } from '../actions.ts';
import type { IngressSubject } from '../IngressSubject.ts';
import type { Action, Rule } from '../Rule.ts';
import { only } from '../similarName.ts';
import { code, followedBy } from '../wording.ts';

const INSTALL: Action = {
  button: { en: 'Install one', ko: '설치하기' },
  remedy: { do: 'install', addon: 'ingress' },
};

const NEEDS_CLASS = {
  en: '**No Ingress controller** handles an Ingress without a class.',
  ko: '클래스가 없는 Ingress를 처리할 **Ingress 컨트롤러가 없습니다.**',
};
const NEEDS_CONTROLLER = {
  en: '**No Ingress controller** is available, so these rules have no effect.',
  ko: '**Ingress 컨트롤러가 없어서** 이 규칙은 동작하지 않습니다.',
};

function servesWithoutClass({ controllers }: IngressSubject): boolean {
  return controllers
    .flatMap(({ containers }) => containers.flatMap((c) => c.container.args ?? []))
    .some((arg) => /^--watch-ingress-without-class(?:=true)?$/.test(arg));
}

/** The time that a controller of a real cluster has to take an Ingress that names no IngressClass. */
const ADDRESS_S = 300;

/** In a real cluster an address shows a controller, and some take an Ingress without an IngressClass. */
function mayBeServed({ evidence, object }: IngressSubject): boolean {
  if (object.status?.loadBalancer?.ingress?.length) return true;
  if (object.spec?.ingressClassName !== undefined) return false;
  const hasOther =
    object.metadata?.annotations?.['kubernetes.io/ingress.class'] !== undefined ||
    evidence
      .list<IngressClass>('IngressClass')
      .some((c) => c.spec?.controller !== NGINX_CONTROLLER);
  return hasOther && !evidence.hasPassed(writtenAt(object), ADDRESS_S);
}

export const ingressNoController: Rule<'ingress'> = {
  id: 'ingress-no-controller',
  of: 'ingress',
  find(ingress) {
    const { className: name, classField: field, key } = ingress;
    if (ingress.evidence.isReal && mayBeServed(ingress)) return [];
    const served = ingress.servedClasses();
    if (name === undefined ? servesWithoutClass(ingress) : served.includes(name)) return [];
    // Naming a class would not help while no class is served.
    const withoutClass = served.length > 0 ? NEEDS_CLASS : NEEDS_CONTROLLER;
    const lead =
      name === undefined
        ? withoutClass
        : {
            en: `**No Ingress controller** handles the class ${code(name)}.`,
            ko: `${code(name)} 클래스를 처리할 **Ingress 컨트롤러가 없습니다.**`,
          };
    const { controller = NGINX_CONTROLLER } =
      ingress.evidence.get<IngressClass>(`IngressClass/${name}`)?.spec ?? {};
    const absent = {
      en: `Its controller, ${code(controller)}, is not installed in this cluster.`,
      ko: `이 클러스터에는 ${code(controller)} 컨트롤러가 설치되어 있지 않습니다.`,
    };
    const isOwn = controller === NGINX_CONTROLLER;
    const says = isOwn ? lead : followedBy(lead, absent);
    if (served.length > 0) return [{ field, says, action: useValue(key, [field], only(served)) }];
    const isAddon = name === undefined || (name === 'nginx' && isOwn);
    return [{ field, says, identity: name ?? '', action: isAddon ? INSTALL : undefined }];
  },
};
