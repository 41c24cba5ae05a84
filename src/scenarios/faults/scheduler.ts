import type { UsualFault } from './UsualFault.ts';

const MANIFEST = '/etc/kubernetes/manifests/kube-scheduler.yaml';

export const SCHEDULER_FAULTS: readonly UsualFault[] = [
  {
    id: 'scheduler-manifest-moved',
    component: 'kube-scheduler',
    title: { en: 'The manifest was moved away', ko: '매니페스트가 다른 곳으로 옮겨짐' },
    on: 'control-plane',
    breaks: [`ssh {node} mv ${MANIFEST} /root/`],
    mends: [`ssh {node} mv /root/kube-scheduler.yaml ${MANIFEST}`],
    symptom: { command: 'kubectl -n kube-system get pod kube-scheduler-{node}', shows: 'NotFound' },
  },
];
