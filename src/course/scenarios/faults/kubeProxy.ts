import { editing, KUBECTL } from './addonEdits.ts';
import type { UsualFault } from './UsualFault.ts';

const component = 'kube-proxy';
const CONFIG = 'configmap kube-proxy';
const DAEMON_SET = 'daemonset kube-proxy';
const RESTART = `${KUBECTL} rollout restart ${DAEMON_SET}`;
const command = `${KUBECTL} logs -l k8s-app=kube-proxy`;

export const KUBE_PROXY_FAULTS: readonly UsualFault[] = [
  {
    id: 'kube-proxy-config-path',
    component,
    title: { en: 'The path to its configuration is wrong', ko: '설정 파일 경로가 잘못됨' },
    ...editing(DAEMON_SET, 'proxy/config.conf', 'proxy/configuration.conf'),
    symptom: { command, shows: 'configuration.conf: no such file or directory' },
    cause: 'file',
  },
  {
    id: 'kube-proxy-flag',
    component,
    title: { en: 'A flag is misspelled', ko: '플래그 이름에 오타가 있음' },
    ...editing(DAEMON_SET, '--hostname-override', '--hostname-overide'),
    symptom: { command, shows: 'unknown flag: --hostname-overide' },
    cause: 'flag',
  },
  {
    id: 'kube-proxy-mode',
    component,
    title: { en: 'The mode does not exist', ko: '존재하지 않는 모드가 지정됨' },
    on: 'control-plane',
    breaks: editing(CONFIG, '^    mode: .*', '    mode: "iptablez"', RESTART).breaks,
    mends: editing(CONFIG, 'mode: ""', 'mode: "iptablez"', RESTART).mends,
    symptom: { command, shows: 'must be iptables, ipvs, nftables or blank' },
    cause: 'value',
  },
  {
    id: 'kube-proxy-server-port',
    component,
    title: { en: 'Its kubeconfig has the wrong port', ko: 'kubeconfig의 포트가 잘못됨' },
    ...editing(CONFIG, ':6443', ':6444', RESTART),
    symptom: { command, shows: ':6444: connect: connection refused' },
    cause: 'address',
  },
  {
    id: 'kube-proxy-rights',
    component,
    title: { en: 'Its ClusterRoleBinding was deleted', ko: 'ClusterRoleBinding이 삭제됨' },
    on: 'control-plane',
    breaks: ['kubectl delete clusterrolebinding kubeadm:node-proxier', RESTART],
    mends: [
      'kubectl create clusterrolebinding kubeadm:node-proxier --clusterrole=system:node-proxier --serviceaccount=kube-system:kube-proxy',
      RESTART,
    ],
    symptom: { command, shows: 'kube-system:kube-proxy\\" cannot list' },
    cause: 'rights',
  },
];
