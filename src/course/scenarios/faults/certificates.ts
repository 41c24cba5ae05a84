import { newestLog } from './manifestEdits.ts';
import type { UsualFault } from './UsualFault.ts';

const component = 'certificates';
const on = 'control-plane';
const PKI = '/etc/kubernetes/pki';
const SHORT = '/tmp/short.yaml';

const restart = (program: string): string =>
  `ssh {node} 'crictl stop $(crictl ps -q --name ${program})'`;

const renew = (name: string): string => `ssh {node} kubeadm certs renew ${name}`;

/** Returns the commands that replace a certificate by one that expires after a second. */
function expiring(name: string): readonly string[] {
  const config = String.raw`apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncertificateValidityPeriod: 1s\n`;
  return [
    `ssh {node} "printf '${config}' > ${SHORT}; kubeadm certs renew ${name} --config ${SHORT}; rm ${SHORT}; sleep 2"`,
  ];
}

/** Returns the commands that remove a program's container and let the kubelet start one without back-off. */
function restartAtOnce(program: string): string {
  return `ssh {node} 'cd /etc/kubernetes; mv manifests/${program}.yaml .; sleep 2; mv ${program}.yaml manifests/'`;
}

/** The usual faults of kubeadm's certificates. */
export const CERTIFICATE_FAULTS: readonly UsualFault[] = [
  {
    id: 'certificates-apiserver-expired',
    component,
    title: { en: "The API server's certificate has expired", ko: 'API 서버의 인증서가 만료됨' },
    on,
    breaks: [...expiring('apiserver'), restart('kube-apiserver')],
    mends: [renew('apiserver')],
    symptom: {
      command: `ssh {node} curl -sS --cacert ${PKI}/ca.crt https://{node}:6443/livez`,
      shows: 'certificate has expired',
    },
    cause: 'certificate',
  },
  {
    id: 'certificates-apiserver-name',
    component,
    title: {
      en: "The API server's certificate lacks the cluster's address",
      ko: 'API 서버의 인증서에 클러스터 주소가 없음',
    },
    on,
    breaks: [`ssh {node} 'rm ${PKI}/apiserver.*; kubeadm init phase certs apiserver'`],
    mends: [
      `ssh {node} 'rm ${PKI}/apiserver.*; kubeadm init phase certs apiserver --control-plane-endpoint=10.0.0.10:6443'`,
    ],
    symptom: {
      command: `ssh {node} curl -sS --cacert ${PKI}/ca.crt --connect-to ::{node}: https://10.0.0.10:6443/livez`,
      shows: 'no alternative certificate subject name matches',
    },
    cause: 'certificate',
  },
  {
    id: 'certificates-scheduler-expired',
    component,
    title: { en: "The scheduler's certificate has expired", ko: '스케줄러의 인증서가 만료됨' },
    on,
    breaks: [...expiring('scheduler.conf'), restart('kube-scheduler')],
    mends: [renew('scheduler.conf'), restart('kube-scheduler')],
    symptom: { command: newestLog('kube-scheduler'), shows: 'Unauthorized' },
    cause: 'certificate',
  },
  {
    id: 'certificates-kubelet-client-expired',
    component,
    title: {
      en: "The API server's certificate for kubelets has expired",
      ko: 'API 서버가 kubelet에 쓰는 인증서가 만료됨',
    },
    on,
    breaks: expiring('apiserver-kubelet-client'),
    mends: [renew('apiserver-kubelet-client')],
    symptom: {
      command: 'kubectl logs -n kube-system etcd-{node}',
      shows: 'the server has asked for the client to provide credentials',
    },
    cause: 'certificate',
  },
  {
    id: 'certificates-etcd-client-expired',
    component,
    title: {
      en: "The API server's certificate for etcd has expired",
      ko: 'API 서버가 etcd에 쓰는 인증서가 만료됨',
    },
    on,
    breaks: [...expiring('apiserver-etcd-client'), restart('kube-apiserver')],
    mends: [renew('apiserver-etcd-client'), restartAtOnce('kube-apiserver')],
    symptom: { command: newestLog('kube-apiserver'), shows: 'tls: expired certificate' },
    cause: 'certificate',
  },
];
