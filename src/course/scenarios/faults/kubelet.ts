import type { UsualFault } from './UsualFault.ts';

const DROP_IN = '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf';
const RUNTIME_UNIT = '/usr/lib/systemd/system/containerd.service';
const CONFIG = '/var/lib/kubelet/config.yaml';
const KUBECONFIG = '/etc/kubernetes/kubelet.conf';
const CNI_FILE = '10-overlay.conflist';

const NOT_READY = { command: 'kubectl get node {node}', shows: 'NotReady', seconds: 90 };

const KUBELET = { component: 'kubelet', on: 'worker', symptom: NOT_READY } as const;
const RUNTIME = { ...KUBELET, component: 'containerd' } as const;

/** Returns the commands that replace a text in a file of a unit, and those that undo it. */
function edit(
  file: string,
  right: string,
  wrong: string,
  unit = 'kubelet',
): Pick<UsualFault, 'breaks' | 'mends'> {
  const replace = (from: string, to: string): readonly string[] => [
    `ssh {node} "sed -i 's#${from}#${to}#' ${file}"`,
    ...(file.includes('/systemd/') ? ['ssh {node} systemctl daemon-reload'] : []),
    `ssh {node} systemctl restart ${unit}`,
  ];
  const breaks = replace(right, wrong);
  // systemctl waits for containerd, and fails with it.
  const last = unit === 'kubelet' ? breaks.at(-1)! : `${breaks.at(-1)} || true`;
  return { breaks: [...breaks.slice(0, -1), last], mends: replace(wrong, right) };
}

export const KUBELET_FAULTS: readonly UsualFault[] = [
  {
    ...KUBELET,
    id: 'kubelet-disabled',
    title: { en: 'The service is stopped and disabled', ko: '서비스가 중지되고 비활성화됨' },
    breaks: ['ssh {node} systemctl disable --now kubelet'],
    mends: ['ssh {node} systemctl enable --now kubelet'],
  },
  {
    ...KUBELET,
    id: 'kubelet-binary',
    title: { en: 'The unit points to the wrong binary', ko: '유닛의 실행 파일 경로가 틀림' },
    ...edit(DROP_IN, '=/usr/bin/kubelet', '=/usr/local/bin/kubelet'),
    cause: 'binary',
  },
  {
    ...KUBELET,
    id: 'kubelet-config-path',
    title: { en: 'The configuration file path is wrong', ko: '설정 파일 경로가 틀림' },
    ...edit(DROP_IN, 'config.yaml', 'config.yml'),
    cause: 'file',
  },
  {
    ...KUBELET,
    id: 'kubelet-flag',
    title: { en: 'It uses a flag that was removed', ko: '이제는 없는 플래그를 사용함' },
    ...edit('/etc/default/kubelet', 'ARGS=', 'ARGS=--container-runtime=remote'),
    cause: 'flag',
  },
  {
    ...KUBELET,
    id: 'kubelet-client-ca',
    title: { en: 'The CA file path is wrong', ko: 'CA 파일 경로가 틀림' },
    ...edit(CONFIG, 'pki/ca.crt', 'pki/wrong-ca.crt'),
    cause: 'file',
  },
  {
    ...KUBELET,
    id: 'kubelet-server-port',
    title: { en: 'The API server port is wrong', ko: 'API 서버 포트가 틀림' },
    ...edit(KUBECONFIG, ':6443', ':6553'),
    cause: 'address',
  },
  {
    ...KUBELET,
    id: 'kubelet-runtime-endpoint',
    title: { en: 'The runtime socket path is wrong', ko: '런타임 소켓 경로가 틀림' },
    ...edit(CONFIG, 'containerd/containerd.sock', 'cri-dockerd.sock'),
    cause: 'address',
  },
  {
    ...KUBELET,
    id: 'kubelet-cni-missing',
    title: { en: 'The CNI configuration is missing', ko: 'CNI 설정 파일이 없음' },
    breaks: [`ssh {node} mv /etc/cni/net.d/${CNI_FILE} /root/`],
    mends: [`ssh {node} mv /root/${CNI_FILE} /etc/cni/net.d/`],
    cause: 'file',
  },
  {
    ...RUNTIME,
    id: 'kubelet-runtime-stopped',
    title: { en: 'containerd is stopped', ko: 'containerd가 중지됨' },
    breaks: ['ssh {node} systemctl stop containerd'],
    mends: ['ssh {node} systemctl start containerd'],
    cause: 'dependency',
  },
  {
    ...RUNTIME,
    id: 'runtime-binary',
    title: { en: 'The unit points to the wrong binary', ko: '유닛의 실행 파일 경로가 틀림' },
    ...edit(RUNTIME_UNIT, 'bin/containerd', 'sbin/containerd', 'containerd'),
    cause: 'binary',
  },
];
