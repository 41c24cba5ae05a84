import { manifestOf, newestLog, replacing } from './manifestEdits.ts';
import type { UsualFault } from './UsualFault.ts';

const component = 'kube-controller-manager';
const MANIFEST = manifestOf(component);
const POD = `-n kube-system ${component}-{node}`;

export const CONTROLLER_MANAGER_FAULTS: readonly UsualFault[] = [
  {
    id: 'controller-manager-binary',
    component,
    title: { en: 'The command is misspelled', ko: '실행 명령에 오타가 있음' },
    ...replacing(MANIFEST, '- kube-controller-manager', '- kube-controler-manager'),
    symptom: { command: `kubectl get pod ${POD} -o json`, shows: 'executable file not found' },
    cause: 'binary',
  },
  {
    id: 'controller-manager-kubeconfig-path',
    component,
    title: { en: 'The path to its kubeconfig is wrong', ko: 'kubeconfig 경로가 잘못됨' },
    ...replacing(MANIFEST, '--kubeconfig=/etc/kubernetes/', '--kubeconfig=/etc/k8s/'),
    symptom: { command: `kubectl logs ${POD}`, shows: 'stat /etc/k8s/controller-manager.conf' },
    cause: 'file',
  },
  {
    id: 'controller-manager-mount',
    component,
    title: { en: 'A volume mounts the wrong directory', ko: '볼륨이 엉뚱한 디렉터리를 가리킴' },
    ...replacing(MANIFEST, ' path: /etc/kubernetes/pki', ' path: /etc/kubernetes/certs'),
    symptom: { command: `kubectl logs ${POD}`, shows: 'unable to load client CA provider' },
    cause: 'mount',
  },
  {
    id: 'controller-manager-server-port',
    component,
    title: { en: 'Its kubeconfig has the wrong port', ko: 'kubeconfig의 포트가 잘못됨' },
    on: 'control-plane',
    ...restarting('s/:6443/:6444/', 's/:6444/:6443/'),
    symptom: { command: newestLog(component), shows: ':6444: connect: connection refused' },
    cause: 'address',
  },
];

/** A program reads its kubeconfig only when it starts. */
function restarting(breaks: string, mends: string): Pick<UsualFault, 'breaks' | 'mends'> {
  const edit = (script: string) => [
    `ssh {node} sed -i ${script} /etc/kubernetes/controller-manager.conf`,
    `ssh {node} 'crictl stop $(crictl ps -q --name ${component})'`,
  ];
  return { breaks: edit(breaks), mends: edit(mends) };
}
