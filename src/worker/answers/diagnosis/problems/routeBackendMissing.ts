import { compileRules } from '../../../../engine/addons/gateway/rules/compileRules.ts';
import { kindText } from '../../../../engine/addons/gateway/rules/references.ts';
import type { Service } from '../../../../engine/api/core/service/fields.ts';
import { setField, useValue } from '../actions.ts';
import type { RouteSubject } from '../GatewaySubject.ts';
import { reportedBackends } from '../reportedBackends.ts';
import type { Fault, Rule } from '../Rule.ts';
import { only, similarName } from '../similarName.ts';
import { butThereIs, code, plain } from '../wording.ts';
import type { ParentReference } from '../../../../engine/api/gateway/fields.ts';
import { parentFailure } from '../../gateway/reportedStatus.ts';

type Backend = RouteSubject['references'][number];

function noService(route: RouteSubject, { ref, key, field }: Backend): Fault {
  const { name, namespace = route.namespace } = ref;
  const names = route.evidence.list('Service', namespace).map((s) => s.metadata?.name ?? '');
  const meant = similarName(name, names);
  const { en, ko } = butThereIs(meant);
  const fields = route.references.filter((b) => b.key === key).map((b) => [...b.field, 'name']);
  return {
    field: [...field, 'name'],
    identity: `${route.key} ${key}`,
    says: {
      en: `**There is no Service ${code(name)}${en}`,
      ko: `**Service ${code(name)}[이/가] 없습니다.**${ko}`,
    },
    action: useValue(route.key, fields, meant),
  };
}

function noPort(route: RouteSubject, { ref, field: at }: Backend, service: Service): Fault {
  const ports = (service.spec?.ports ?? []).flatMap((p) => (p.protocol === 'TCP' ? [p.port] : []));
  const [field, offered] = [[...at, 'port'], ports.join(', ') || '–'];
  const target = `${ref.name}:${(ref as { port?: number }).port}`;
  const button = { en: `Use port ${ports[0]}`, ko: `${ports[0]} 포트로 바꾸기` };
  return {
    field,
    says: {
      en: `**The route forwards to ${target},** but the Service exposes ${ports.length > 0 ? `only ${offered}` : 'no TCP ports'}.`,
      ko: `**라우트는 ${target}[으로/로] 보내지만** Service의 포트는 ${offered}입니다.`,
    },
    action: only(ports) ? setField(button, route.key, field, ports[0]) : undefined,
  };
}

export const routeBackendMissing: Rule<'route'> = {
  id: 'route-backend-missing',
  of: 'route',
  find(route) {
    if (route.hasUnseenBackend) return reportedBackends(route, 'other');
    const compiled = compileRules(route.object, route.objects).flatMap((rule) => rule.backends);
    return route.references.flatMap((backend, i) => {
      const { failure } = compiled[i]!;
      const { key: other, ref, field, isDenied } = backend;
      if (!failure || (isDenied && kindText(ref) === 'Service')) return [];
      if (failure.reason === 'BackendNotFound') {
        const service = route.evidence.get<Service>(other);
        return {
          ...(service ? noPort(route, backend, service) : noService(route, backend)),
          other,
        };
      }
      // The controller of a real cluster may know other kinds of backends.
      const isRefused = (r: ParentReference) => parentFailure(route.object, r, 'ResolvedRefs');
      if (route.evidence.isReal && !route.object.spec.parentRefs?.some(isRefused)) return [];
      const [name, why] = [code(ref.name), plain(failure.message)];
      const says = {
        en: `**The backend ${name} cannot be used.** ${why}.`,
        ko: `**백엔드 ${name}[을/를] 쓸 수 없습니다.** ${why}`,
      };
      return { field, other, says };
    });
  },
};
