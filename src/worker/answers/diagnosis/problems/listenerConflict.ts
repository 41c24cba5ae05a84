import type { Rule } from '../Rule.ts';
import { code } from '../wording.ts';

export const listenerConflict: Rule<'gateway'> = {
  id: 'listener-conflict',
  of: 'gateway',
  find: ({ checked, key }) =>
    (checked?.listeners ?? []).flatMap(
      ({ listener: { name, port, protocol }, conflicted }, i, all) => {
        const rival = all
          .slice(0, i)
          .find(
            (l) => l.conflicted && l.listener.port === port && l.listener.protocol !== protocol,
          );
        if (!conflicted || !rival) return [];
        const [a, b] = [code(rival.listener.name), code(name)];
        const says = {
          en: `**The listeners ${a} and ${b} use port ${port} for both HTTP and HTTPS,** so neither accepts requests.`,
          ko: `**리스너 ${a}, ${b}[이/가] ${port} 포트를 HTTP와 HTTPS에 함께 써서** 둘 다 요청을 받지 않습니다.`,
        };
        return { field: ['spec', 'listeners', i, 'port'], identity: `${key} ${port}`, says };
      },
    ),
};
