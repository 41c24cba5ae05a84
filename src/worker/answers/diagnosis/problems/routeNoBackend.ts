import { setField } from '../actions.ts';
import type { Fault, Rule } from '../Rule.ts';

export const routeNoBackend: Rule<'route'> = {
  id: 'route-no-backend',
  of: 'route',
  find: ({ object, key }) =>
    (object.spec.rules ?? []).flatMap(({ backendRefs = [], filters = [] }, i): readonly Fault[] => {
      const answersItself = filters.some((f) => f.requestRedirect ?? f.extensionRef);
      if (answersItself || backendRefs.some(({ weight }) => weight !== 0)) return [];
      const rule = ['spec', 'rules', i];
      if (backendRefs.length === 0) {
        const says = {
          en: `**Rule ${i + 1} has no backend,** so all matching requests fail.`,
          ko: `**${i + 1}번 규칙에 백엔드가 없어** 요청이 모두 실패합니다.`,
        };
        return [{ field: rule, says }];
      }
      const field = [...rule, 'backendRefs', 0, 'weight'];
      const says = {
        en: `**Every backend in rule ${i + 1} has weight 0,** so all matching requests fail.`,
        ko: `**${i + 1}번 규칙의 가중치가 모두 0이어서** 요청이 모두 실패합니다.`,
      };
      const button = { en: 'Use weight 1', ko: '가중치를 1로 바꾸기' };
      return [
        {
          field,
          says,
          action: backendRefs.length === 1 ? setField(button, key, field, 1) : undefined,
        },
      ];
    }),
};
