import { manifestOf, replacing } from './manifestEdits.ts';
import type { UsualFault } from './UsualFault.ts';

const component = 'kube-scheduler';
const MANIFEST = manifestOf(component);
const POD = `-n kube-system ${component}-{node}`;

export const SCHEDULER_FAULTS: readonly UsualFault[] = [
  {
    id: 'scheduler-manifest-moved',
    component,
    title: { en: 'The manifest was moved', ko: '매니페스트가 다른 곳으로 옮겨짐' },
    on: 'control-plane',
    breaks: [`ssh {node} mv ${MANIFEST} /root/`],
    mends: [`ssh {node} mv /root/kube-scheduler.yaml ${MANIFEST}`],
    symptom: { command: `kubectl get pod ${POD}`, shows: 'NotFound' },
  },
  {
    id: 'scheduler-image',
    component,
    title: { en: 'The image name is wrong', ko: '이미지 이름이 잘못됨' },
    ...replacing(MANIFEST, 'k8s.io/kube-scheduler:', 'k8s.io/kube-schedular:'),
    symptom: { command: `kubectl get pod ${POD}`, shows: 'ImagePullBackOff' },
    cause: 'image',
  },
  {
    id: 'scheduler-flag-value',
    component,
    title: { en: 'A flag has an invalid value', ko: '플래그 값이 올바르지 않음' },
    ...replacing(MANIFEST, '--leader-elect=true', '--leader-elect=yes'),
    symptom: {
      command: `kubectl logs ${POD}`,
      shows: 'invalid argument "yes" for "--leader-elect"',
    },
    cause: 'value',
  },
  {
    id: 'scheduler-probe-port',
    component,
    title: { en: 'The probes use the wrong port', ko: '프로브가 잘못된 포트를 사용함' },
    ...replacing(MANIFEST, 'containerPort: 10259', 'containerPort: 10251'),
    symptom: { command: `kubectl describe pod ${POD}`, shows: '127.0.0.1:10251: connect' },
    cause: 'probe',
  },
  {
    id: 'scheduler-rights',
    component,
    title: { en: 'Its ClusterRoleBinding was deleted', ko: 'ClusterRoleBinding이 삭제됨' },
    on: 'control-plane',
    breaks: [
      'kubectl delete clusterrolebinding system:kube-scheduler',
      `ssh {node} 'crictl stop $(crictl ps -q --name ${component})'`,
    ],
    mends: [
      "ssh {node} 'crictl stop $(crictl ps -q --name kube-apiserver)'",
      `ssh {node} 'sleep 5; crictl stop $(crictl ps -q --name ${component})'`,
    ],
    symptom: {
      command: `kubectl logs ${POD}`,
      shows: 'User \\"system:kube-scheduler\\" cannot list',
    },
    cause: 'rights',
  },
];
