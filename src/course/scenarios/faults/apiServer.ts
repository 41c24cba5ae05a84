import { manifestOf, newestLog, replacing } from './manifestEdits.ts';
import type { UsualFault } from './UsualFault.ts';

const component = 'kube-apiserver';
const MANIFEST = manifestOf(component);
const command = newestLog(component);

export const API_SERVER_FAULTS: readonly UsualFault[] = [
  {
    id: 'apiserver-unknown-flag',
    component,
    title: { en: 'A flag is misspelled', ko: '플래그 이름에 오타가 있음' },
    ...replacing(MANIFEST, '--authorization-mode=', '--authorisation-mode='),
    symptom: { command, shows: 'Error: unknown flag: --authorisation-mode' },
    cause: 'flag',
  },
  {
    id: 'apiserver-etcd-port',
    component,
    title: { en: 'It looks for etcd on the wrong port', ko: 'etcd를 잘못된 포트에서 찾음' },
    ...replacing(MANIFEST, '127.0.0.1:2379', '127.0.0.1:2479'),
    symptom: { command, shows: 'dial tcp 127.0.0.1:2479: connect: connection refused' },
    cause: 'address',
  },
  {
    id: 'apiserver-missing-certificate',
    component,
    title: { en: 'The path to a certificate is wrong', ko: '인증서 경로가 잘못됨' },
    ...replacing(MANIFEST, 'pki/apiserver.crt', 'pki/api-server.crt'),
    symptom: { command, shows: 'open /etc/kubernetes/pki/api-server.crt: no such file' },
    cause: 'file',
  },
  {
    id: 'apiserver-etcd-authority',
    component,
    title: { en: 'It verifies etcd with the wrong CA', ko: 'etcd를 엉뚱한 CA로 검증함' },
    ...replacing(
      MANIFEST,
      'etcd-cafile=/etc/kubernetes/pki/etcd/',
      'etcd-cafile=/etc/kubernetes/pki/',
    ),
    symptom: { command, shows: 'x509: certificate signed by unknown authority' },
    cause: 'certificate',
  },
  {
    id: 'apiserver-unknown-plugin',
    component,
    title: { en: 'An admission plugin does not exist', ko: '존재하지 않는 어드미션 플러그인' },
    ...replacing(MANIFEST, '=NodeRestriction', '=NodeRestriction,PodSecurityPolicy'),
    symptom: { command, shows: 'PodSecurityPolicy\\" is unknown' },
    cause: 'value',
  },
  {
    id: 'apiserver-yaml',
    component,
    title: { en: 'The manifest is not valid YAML', ko: '매니페스트가 올바른 YAML이 아님' },
    ...replacing(MANIFEST, 'metadata:', 'metadata;'),
    symptom: { command: 'kubectl get nodes', shows: 'refused' },
    cause: 'file',
  },
];
