import type { Worded } from '../../../../protocol/problems.ts';
import { pressuresOf } from '../../../rows/nodeRow.ts';
import type { Rule } from '../Rule.ts';

const LACKS: Readonly<Record<string, Worded>> = {
  MemoryPressure: { en: 'memory', ko: '메모리가' },
  DiskPressure: { en: 'disk space', ko: '디스크 공간이' },
  PIDPressure: { en: 'process IDs', ko: '프로세스 ID가' },
};

export const nodePressure: Rule<'node'> = {
  id: 'node-pressure',
  of: 'node',
  tone: 'amber',
  find: ({ object, name, key }) =>
    pressuresOf(object).flatMap((type) => {
      const lacks = LACKS[type];
      if (!lacks) return [];
      return {
        field: ['status', 'conditions'],
        identity: `${key} ${type}`,
        other: type,
        says: {
          en: `**${name} is low on ${lacks.en},** so its kubelet evicts Pods and rejects some new ones. \`${type}\``,
          ko: `**${name}의 ${lacks.ko} 부족합니다.** kubelet이 Pod를 축출하고 일부 새 Pod를 거부합니다. \`${type}\``,
        },
        action: {
          button: { en: 'Show the node', ko: '노드 보기' },
          remedy: { do: 'inspect', object: key },
        },
      };
    }),
};
