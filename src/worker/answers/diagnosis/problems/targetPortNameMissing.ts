import type { Rule } from '../Rule.ts';
import { only, similarName } from '../similarName.ts';
import { declaredPorts, listenersOf, setTarget, targetPorts } from '../targetPorts.ts';
import { butThereIs, code } from '../wording.ts';

export const targetPortNameMissing: Rule<'service'> = {
  id: 'target-port-name-missing',
  of: 'service',
  find: (service) =>
    targetPorts(service).flatMap(({ target, field }) => {
      if (typeof target === 'number') return [];
      const { workloads } = service;
      const ports = workloads.flatMap((w) => declaredPorts(w.spec));
      const names = [...new Set(ports.flatMap(({ name }) => name ?? []))];
      const pods = workloads.flatMap((w) => w.pods);
      if (pods.length === 0 || names.includes(target)) return [];
      const name = similarName(target, names) ?? only(names);
      const open = listenersOf(service).flatMap((l) => l.sockets.filter((s) => !s.loopback));
      const meant = name ?? only([...new Set(open.map((s) => s.port))]);
      const { en, ko } = butThereIs(name);
      const says = {
        en: `**No container has a port named ${code(target)}${en}`,
        ko: `**이름이 ${code(target)}인 컨테이너 포트가 없습니다.**${ko}`,
      };
      const action = meant === undefined ? undefined : setTarget(service.key, field, meant);
      return { field, says, other: workloads[0]!.key, pods, action };
    }),
};
