import type { Rule } from '../Rule.ts';
import { code, plain } from '../wording.ts';

const REASON_MAX = 120;

/** The kubelet's reasons that the rules for ConfigMaps and Secrets report. */
const OF_CONFIG = /(?:configmap|secret) "[^"]*" not found|non-existent (?:config|secret) key/;

/** Those for a `local` volume, whose directory must be created on its node. */
const OF_NODE = /^(?:path "|only directory)/;

export const volumeCannotMount: Rule<'workload'> = {
  id: 'volume-cannot-mount',
  of: 'workload',
  find: (w) =>
    w.pods.flatMap((pod) => {
      if (!pod.spec?.nodeName || pod.status?.phase !== 'Pending') return [];
      const [{ message = '' } = {}] = w.evidence.events(pod, 'FailedMount');
      const [, name = '', why] =
        /for volume "([^"]*)" : (.*)/s.exec(message) ??
        /volumes=\[([^\]]*)\]: (.*(?:no driver|volumeMode).*)/.exec(message) ??
        [];
      if (why === undefined || OF_CONFIG.test(why)) return [];
      if (['Pulling', 'Pulled'].some((reason) => w.evidence.events(pod, reason).length > 0))
        return [];
      const index = w.spec.volumes?.findIndex((v) => v.name === name) ?? -1;
      const reason = plain(why, REASON_MAX);
      const node = OF_NODE.test(why) ? plain(pod.spec.nodeName) : '';
      return {
        field: [...w.field, 'volumes', ...(index < 0 ? [] : [index])],
        pods: [pod],
        storage: w.key,
        says: {
          en: `**The volume ${code(name)} cannot be mounted${node && ` on ${node}`}:** ${reason}.`,
          ko: `**${node && `${node} 노드에서 `}볼륨 ${code(name)}[을/를] 마운트할 수 없습니다.** ${reason}`,
        },
      };
    }),
};
