import { editing, KUBECTL } from './addonEdits.ts';
import type { UsualFault } from './UsualFault.ts';

const component = 'coredns';
const CONFIG = 'configmap coredns';
const RESTART = `${KUBECTL} delete pod -l k8s-app=kube-dns`;
const command = `${KUBECTL} logs -l k8s-app=kube-dns`;

export const COREDNS_FAULTS: readonly UsualFault[] = [
  {
    id: 'coredns-directive',
    component,
    title: {
      en: 'A plugin in the Corefile is misspelled',
      ko: 'Corefile의 플러그인 이름에 오타가 있음',
    },
    ...editing(CONFIG, 'kubernetes cluster', 'kubernets cluster', RESTART),
    symptom: { command, shows: "Unknown directive 'kubernets'" },
    cause: 'flag',
  },
  {
    id: 'coredns-conf-path',
    component,
    title: { en: 'The path to the Corefile is wrong', ko: 'Corefile 경로가 잘못됨' },
    ...editing('deployment coredns', '/etc/coredns/Corefile', '/etc/coredns/corefile'),
    symptom: { command, shows: 'open /etc/coredns/corefile: no such file or directory' },
    cause: 'file',
  },
  {
    id: 'coredns-loop',
    component,
    title: { en: 'It forwards queries to itself', ko: '쿼리를 자기 자신에게 전달함' },
    ...editing(CONFIG, '/etc/resolv.conf', '127.0.0.1', RESTART),
    symptom: { command, shows: '[FATAL] plugin/loop: Loop (127.0.0.1:' },
    cause: 'address',
  },
  {
    id: 'coredns-ready-port',
    component,
    isSilent: true,
    title: { en: 'The ready plugin uses the wrong port', ko: 'ready 플러그인의 포트가 잘못됨' },
    ...editing(CONFIG, '  ready', '  ready :8182', RESTART),
    symptom: {
      command: `${KUBECTL} get deployment coredns`,
      shows: ' 0/2 ',
    },
  },
  {
    id: 'coredns-rights',
    component,
    title: { en: 'Its ClusterRoleBinding was deleted', ko: 'ClusterRoleBinding이 삭제됨' },
    on: 'control-plane',
    breaks: ['kubectl delete clusterrolebinding system:coredns', RESTART],
    mends: [
      'kubectl create clusterrolebinding system:coredns --clusterrole=system:coredns --serviceaccount=kube-system:coredns',
      RESTART,
    ],
    symptom: { command, shows: 'kube-system:coredns" cannot list' },
    cause: 'rights',
  },
];
