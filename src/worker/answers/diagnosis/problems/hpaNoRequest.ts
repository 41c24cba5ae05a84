import { containerNamed, isSidecar } from '../../../../engine/kubelet/podSpec.ts';
import { setField } from '../actions.ts';
import type { Rule } from '../Rule.ts';
import { scaleTarget } from '../scaleTarget.ts';

export const hpaNoRequest: Rule<'autoscaler'> = {
  id: 'hpa-no-request',
  of: 'autoscaler',
  tone: 'amber',
  find: (hpa) =>
    (hpa.object.spec?.metrics ?? []).flatMap(({ resource, containerResource }) => {
      const { name = '', target } = resource ?? containerResource ?? {};
      const w = target?.type === 'Utilization' ? scaleTarget(hpa) : undefined;
      // A Pod also has the requests that follow from its limits and from a LimitRange.
      const pod = w?.pods[0];
      if (!w || !pod || pod.spec?.resources?.requests?.[name]) return [];
      const what = name === 'cpu' ? { en: 'CPU', ko: 'CPU' } : { en: 'memory', ko: '메모리' };
      return w.containers.flatMap((c) => {
        const isCounted = containerResource
          ? containerResource.container === c.name
          : !c.field.includes('initContainers') || isSidecar(c.container);
        if (!isCounted || containerNamed(pod, c.name)?.resources?.requests?.[name]) return [];
        const field = [...c.field, 'resources', 'requests', name];
        const says = {
          en: `**The HPA needs a ${what.en} request** in the container ${c.name}.`,
          ko: `**HPA가 동작하려면** 컨테이너 ${c.name}에 ${what.ko} 요청이 필요합니다.`,
        };
        const add = setField(
          { en: 'Add one', ko: '추가하기' },
          w.key,
          field,
          name === 'cpu' ? '100m' : '128Mi',
        );
        const action = w.replacesPods || w.kind === 'StatefulSet' ? add : undefined;
        return { object: w.key, field, at: w.key, other: hpa.key, says, action, breaks: [] };
      });
    }),
};
