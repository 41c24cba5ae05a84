import { podTexts } from '../../../../engine/runtime/calls/podTexts.ts';
import { hasAddress } from '../policies.ts';
import type { Rule } from '../Rule.ts';
import { listenerOf, numberIn, targetPorts } from '../targetPorts.ts';

/** The kubelet's probes cannot reach such a port either, so the Pod need not be ready. */
export const listensOnLoopback: Rule<'service'> = {
  id: 'listens-on-loopback',
  of: 'service',
  find: (service) =>
    targetPorts(service).flatMap(({ target }) =>
      service.workloads.flatMap((w) => {
        const { pod, sockets } = listenerOf(service, w, hasAddress) ?? {};
        const socket = sockets?.find((s) => s.loopback && s.port === numberIn(pod!, target));
        if (!socket) return [];
        const { container } = socket;
        const setting = podTexts(w.evidence, w.namespace, w.spec).find(
          (t) => t.container === container && /127\.0\.0\.1|localhost/.test(t.text),
        );
        const own = setting && [...w.field, ...setting.field];
        return {
          object: setting?.holder || w.key,
          field: setting?.holder
            ? setting.field
            : (own ?? w.containers.find((c) => c.name === container)?.field ?? []),
          at: w.key,
          other: service.key,
          pods: w.pods,
          breaks: [w.key, `loopback ${w.key} ${socket.port}`],
          says: {
            en: `**${container} listens on 127.0.0.1,** so it is reachable only from its own Pod.`,
            ko: `**${container}[은/는] 127.0.0.1에서 리슨하므로** 같은 Pod에서만 접속할 수 있습니다.`,
          },
        };
      }),
    ),
};
