import { setField } from '../actions.ts';
import type { Rule } from '../Rule.ts';
import { only } from '../similarName.ts';

export const routeNoParent: Rule<'route'> = {
  id: 'route-no-parent',
  of: 'route',
  find(route) {
    if (route.object.spec.parentRefs?.length) return [];
    const name = only(route.namesOf('Gateway'));
    const says = {
      en: '**The route is not attached to a Gateway** because it has no `parentRefs`.',
      ko: '**라우트가 어느 Gateway에도 연결되지 않았습니다.** `parentRefs` 필드가 없습니다.',
    };
    const field = ['spec', 'parentRefs'];
    const button = { en: `Attach it to ${name}`, ko: `${name}에 연결하기` };
    return [
      {
        field,
        says,
        action: name === undefined ? undefined : setField(button, route.key, field, [{ name }]),
      },
    ];
  },
};
