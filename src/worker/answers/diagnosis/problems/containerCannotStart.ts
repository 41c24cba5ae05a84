import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { showPod } from '../actions.ts';
import { endingsBy } from '../endings.ts';
import type { Fault, Rule } from '../Rule.ts';
import { code } from '../wording.ts';
import type { PodContainer, WorkloadSubject } from '../WorkloadSubject.ts';
import { conditionOf } from '../WorkloadSubject.ts';

/** The kubelet's reasons that the rules for ConfigMaps and Secrets report. */
const OF_CONFIG = /^(?:configmap|secret) "[^"]*" not found|^couldn't find key/;

type Refusal = readonly [message: RegExp, field: string, en: string, ko: string];

const TOO_SMALL = {
  en: 'its memory limit is too low for the runtime to set it up',
  ko: '메모리 한도가 너무 낮아 런타임이 실행 환경을 준비할 수 없습니다',
};

const REFUSALS: readonly Refusal[] = [
  [/memory limit too low/, 'resources', TOO_SMALL.en, TOO_SMALL.ko],
  [
    /cpu\.max: invalid/,
    'resources',
    'its CPU limit is higher than the kernel allows',
    'CPU 한도가 커널이 허용하는 값보다 큽니다',
  ],
  [
    /seccomp profile/,
    'securityContext',
    'the node has no valid file for its seccomp profile',
    '노드에 올바른 seccomp 프로파일 파일이 없습니다',
  ],
  [
    /apparmor profile/,
    'securityContext',
    'its AppArmor profile is not loaded on the node',
    '노드에 해당 AppArmor 프로파일이 로드되어 있지 않습니다',
  ],
  [
    /Cwd must be/,
    'workingDir',
    '`workingDir` is not an absolute path',
    '`workingDir`가 절대 경로가 아닙니다',
  ],
  [
    /init: mkdir /,
    'workingDir',
    'its `workingDir` cannot be created',
    '`workingDir` 디렉터리를 만들 수 없습니다',
  ],
  [
    /contains nul byte/,
    'env',
    'an environment variable contains a null byte',
    '환경 변수에 널 바이트가 있습니다',
  ],
  [
    /no (?:users|groups) found/,
    'image',
    "its image's `USER` refers to an account that is not in the image",
    '이미지의 `USER`에 지정한 계정이 이미지에 없습니다',
  ],
  [
    /^failed to prepare subPath|^stat /,
    'volumeMounts',
    'a `subPath` cannot be prepared in its volume',
    '볼륨에서 `subPath`를 준비할 수 없습니다',
  ],
];

/** The refusals of a sandbox; their fields are those of the Pod. */
const SANDBOX_REFUSALS: readonly Refusal[] = [
  [/memory limit too low/, 'containers', TOO_SMALL.en, TOO_SMALL.ko],
  [
    /no runtime for/,
    'runtimeClassName',
    "the node's runtime has no handler for its RuntimeClass",
    '노드의 런타임에 해당 RuntimeClass의 핸들러가 없습니다',
  ],
  [
    /runtimeclass\S* .* not found/,
    'runtimeClassName',
    'its RuntimeClass does not exist',
    'RuntimeClass가 없습니다',
  ],
  [
    /FQDN .* too long/,
    'setHostnameAsFQDN',
    'its full host name has more than 64 characters',
    '전체 호스트 이름이 64자를 넘습니다',
  ],
  [
    /write \/proc\/sys/,
    'securityContext',
    'the kernel refuses the value of a sysctl',
    '커널이 sysctl 값을 거부합니다',
  ],
];

function mountFault(path: string, why: string): Worded {
  if (why.includes('cannot create subdirectories')) {
    return {
      en: `the mount at ${path} needs a directory but found a file. To mount a single file, use an existing \`subPath\``,
      ko: `${path} 마운트에는 디렉터리가 필요한데 그 자리에 파일이 있습니다. 파일 하나만 마운트하려면 실제로 있는 \`subPath\`가 필요합니다`,
    };
  }
  if (why.endsWith('not a directory')) {
    return {
      en: `a file is mounted over the directory ${path}`,
      ko: `디렉터리 ${path} 위에 파일을 마운트하고 있습니다`,
    };
  }
  if (why.endsWith('read-only file system')) {
    return {
      en: `the mount point ${path} cannot be created inside a read-only volume`,
      ko: `읽기 전용 볼륨 안에는 마운트 지점 ${path}[을/를] 만들 수 없습니다`,
    };
  }
  return {
    en: `no volume can be mounted at ${path}`,
    ko: `${path}에는 볼륨을 마운트할 수 없습니다`,
  };
}

function sandboxFault(w: WorkloadSubject, pod: Pod): Fault | [] {
  if (!conditionOf(pod, 'PodReadyToStartContainers', 'False')) return [];
  const [{ message = '' } = {}] = w.evidence.events(pod, 'FailedCreatePodSandBox');
  const [, at, en, ko] = SANDBOX_REFUSALS.find(([pattern]) => pattern.test(message)) ?? [];
  if (at === undefined) return [];
  const limit = ['resources', 'limits', 'memory'];
  const inner = w.spec.resources?.limits?.['memory'] ? limit : [at, 0, ...limit];
  return {
    field: [...w.field, ...(at === 'containers' ? inner : [at])],
    pods: [pod],
    says: { en: `**The Pod cannot start:** ${en}.`, ko: `**Pod를 시작할 수 없습니다.** ${ko}.` },
  };
}

/** The runtime's message is not quoted, since an expanded command may contain secrets. */
function faultOf(
  { name, container, field, pod }: PodContainer,
  reason: string,
  message = '',
): Fault {
  const fault = (at: string, why: Worded): Fault => ({
    field: at === '' ? field : [...field, at],
    pods: [pod],
    says: {
      en: `**${name} cannot start:** ${why.en}.`,
      ko: `**${name}[을/를] 시작할 수 없습니다.** ${why.ko}.`,
    },
    action: at === '' ? showPod(pod) : undefined,
  });
  if (message.includes('runAsNonRoot') || message.includes('non-root')) {
    return fault('securityContext', {
      en: '`runAsNonRoot` requires a numeric user ID other than 0',
      ko: '`runAsNonRoot`에는 0이 아닌 숫자 사용자 ID가 필요합니다',
    });
  }
  const [, known, en = '', ko = ''] = REFUSALS.find(([pattern]) => pattern.test(message)) ?? [];
  if (known) return fault(known, { en, ko });
  const [, path, why = ''] = / to rootfs at "([^"]*)": (.*)/s.exec(message) ?? [];
  if (path !== undefined) return fault('volumeMounts', mountFault(code(path), why));
  if (message.includes('no command specified')) {
    return fault('image', {
      en: 'neither the container nor its image specifies a command',
      ko: '컨테이너에도 이미지에도 명령이 없습니다',
    });
  }
  const list = container.command ? 'command' : 'args';
  const [program] = container[list] ?? [];
  if (program !== undefined && /exec: .*(?:permission denied|is a directory)$/s.test(message)) {
    return fault(list, {
      en: `${code(program)} is not an executable file`,
      ko: `${code(program)}[은/는] 실행할 수 있는 파일이 아닙니다`,
    });
  }
  if (program === undefined || !/exec: .*(?:not found|no such file)/s.test(message)) {
    return fault('', { en: code(reason), ko: `이유는 ${code(reason)}입니다` });
  }
  return fault(list, {
    en: `its image does not contain the executable ${code(program)}`,
    ko: `이미지에 ${code(program)} 프로그램이 없습니다`,
  });
}

export const containerCannotStart: Rule<'workload'> = {
  id: 'container-cannot-start',
  of: 'workload',
  find(w) {
    const notCreated = w.troubled.flatMap((c) => {
      const { reason = '', message = '' } = c.status.state?.waiting ?? {};
      return reason.startsWith('CreateContainer') && !OF_CONFIG.test(message)
        ? faultOf(c, reason, message)
        : [];
    });
    const notStarted = endingsBy(w, 'start').map((c) => {
      const { state, lastState } = c.status;
      return faultOf(c, 'StartError', (state?.terminated ?? lastState?.terminated)?.message);
    });
    return [...w.pods.flatMap((pod) => sandboxFault(w, pod)), ...notCreated, ...notStarted];
  },
};
