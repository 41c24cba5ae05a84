import { showPod } from '../actions.ts';
import type { Rule } from '../Rule.ts';
import { MESSAGE_MAX, plain } from '../wording.ts';

/** The kubelet has deferred or failed the in-place resize of a Pod. */
export const resizeStuck: Rule<'workload'> = {
  id: 'resize-stuck',
  of: 'workload',
  tone: 'amber',
  find: (w) =>
    w.pods.flatMap((pod) => {
      const stuck = pod.status?.conditions?.find(
        ({ type, reason }) =>
          type === 'PodResizePending' || (type === 'PodResizeInProgress' && reason === 'Error'),
      );
      if (!stuck) return [];
      const [name, why] = [pod.metadata?.name, plain(stuck.message ?? '', MESSAGE_MAX)];
      const says = {
        en: `**The Pod ${name} keeps its old resources,** because its node cannot resize it: ${why}.`,
        ko: `**노드가 크기를 조정하지 못해 Pod ${name}[은/는] 이전 리소스로 실행됩니다.** ${why}`,
      };
      const field = [...w.field, 'containers', 0, 'resources'];
      return { field, says, pods: [pod], action: showPod(pod), breaks: [] };
    }),
};
