import type { ExitReasons } from '../../../../engine/sim/FailureReason.ts';
import { inTemplate, setField } from '../actions.ts';
import { serviceLinks } from '../serviceLinks.ts';
import { code } from '../wording.ts';
import type { Clause } from './Clause.ts';
import type { ContainerPlaces } from './ContainerPlaces.ts';

/** Says who has set a variable with which a program does not start. */
export function variableRefused(
  p: ContainerPlaces,
  { variable, instead }: ExitReasons['variableRefused'],
): Clause {
  const { workload: w } = p;
  const name = code(variable);
  if (p.setting(variable))
    return {
      at: p.entry(variable),
      en: `it does not start while ${name} is set. Remove that variable${instead ? `, and use ${code(instead)}` : ''}`,
      ko: `${name}[이/가] 있으면 시작하지 않습니다. 이 변수를 ${instead ? `지우고 ${code(instead)}[을/를] 쓰세요` : '지우세요'}`,
    };
  const service = serviceLinks(w).find((link) => link.name === variable)?.service;
  const setter = service ? `Service ${service}` : 'Service';
  const at = p.ofPod('enableServiceLinks');
  const button = { en: 'Turn off Service links', ko: 'Service 링크 끄기' };
  return {
    at,
    also: [
      service ? { object: w.keyOf('Service', service), field: ['metadata', 'name'] } : undefined,
    ],
    en: `it rejects the variable ${name}, which ${service ? 'the' : 'a'} ${setter} adds. Set \`enableServiceLinks: false\` in the Pod's spec`,
    ko: `${setter}[이/가] 추가한 환경 변수 ${name}[을/를] 거부합니다. Pod의 spec에 \`enableServiceLinks: false\`를 지정하세요`,
    action: inTemplate(w, setField(button, at.object, at.field, false)),
  };
}
