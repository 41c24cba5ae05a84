import type { UsualFault } from './UsualFault.ts';

const MANIFEST = '/etc/kubernetes/manifests/etcd.yaml';
const PKI = '/etc/kubernetes/pki/etcd';

const LOG = `ssh {node} 'crictl logs $(crictl ps -a --name etcd -q | head -1)'`;
const HEALTH = `ssh {node} etcdctl --cacert ${PKI}/ca.crt --cert ${PKI}/server.crt --key ${PKI}/server.key endpoint health`;

/** Returns the commands that replace a text in the manifest, and put it back. */
function edit(right: string, wrong: string) {
  const replace = (from: string, to: string) => [
    `ssh {node} "sed -i 's#${from}#${to}#' ${MANIFEST}"`,
  ];
  const mends = replace(wrong, right);
  return { component: 'etcd', on: 'control-plane', breaks: replace(right, wrong), mends } as const;
}

export const ETCD_FAULTS: readonly UsualFault[] = [
  {
    id: 'etcd-unknown-flag',
    title: { en: 'A flag is misspelled', ko: '플래그 이름에 오타가 있음' },
    ...edit('--data-dir=', '--datadir='),
    symptom: { command: LOG, shows: 'flag provided but not defined: -datadir' },
    cause: 'flag',
  },
  {
    id: 'etcd-certificate-path',
    title: { en: 'The path to its certificate is wrong', ko: '인증서 경로가 잘못됨' },
    ...edit('etcd/server.crt', 'etcd/server-cert.crt'),
    symptom: { command: LOG, shows: `open ${PKI}/server-cert.crt: no such file or directory` },
    cause: 'file',
  },
  {
    id: 'etcd-foreign-address',
    title: {
      en: 'It listens on the address of another machine',
      ko: '다른 머신의 주소에서 수신하려 함',
    },
    ...edit('client-urls=https://127.0.0.1', 'client-urls=https://172.0.0.1'),
    symptom: { command: LOG, shows: '172.0.0.1:2379: bind: cannot assign requested address' },
    cause: 'address',
  },
  {
    id: 'etcd-client-port',
    title: { en: 'It listens for clients on the wrong port', ko: '클라이언트 포트가 바뀜' },
    ...edit('https://127.0.0.1:2379', 'https://127.0.0.1:2479'),
    symptom: { command: HEALTH, shows: 'is unhealthy' },
    cause: 'address',
  },
  {
    id: 'etcd-empty-directory',
    title: { en: 'Its volume is an empty directory', ko: '볼륨이 빈 디렉터리를 가리킴' },
    ...edit(' path: /var/lib/etcd', ' path: /var/lib/new-etcd'),
    symptom: { command: LOG, shows: '"dir-type":"empty"' },
    cause: 'file',
  },
];
