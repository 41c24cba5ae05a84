import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import { condition, event, real } from '../../../../tooling/testing/diagnosis/objects.ts';
import type { Shape } from '../../../../tooling/testing/diagnosis/workloads.ts';
import {
  backingOff,
  CONTAINER,
  SPEC,
  terminated,
  unready,
  waiting,
  workload,
} from '../../../../tooling/testing/diagnosis/workloads.ts';

const pulling = (image: string, shape: Shape = {}, reason = 'ErrImagePull') =>
  workload({ container: { image }, pods: [waiting(reason)], ...shape });
const missing = (image: string, meant?: string) => ({
  says: `The image ${image} is not in the registry.`,
  fix: meant && `Use ${meant}: set "${meant}"`,
});
const barePod = (status: object) =>
  pulling('ngnix', { kind: 'Pod', pods: [waiting('ErrImagePull', '', status)] });
const IN_POD = {
  ...missing('ngnix', 'nginx'),
  object: 'Pod/web',
  field: 'spec.containers[0].image',
  pods: 'web',
};
const realPull = (message?: string) => [
  real(),
  pulling('shop', { pods: [waiting('ImagePullBackOff', message)] }),
];
const DIGEST = `ngnix@sha256:${'a'.repeat(64)}`;

const running = (ids: readonly string[], image = 'team/web:v1') => [
  real(),
  workload({
    container: { image },
    pods: ids.map((imageID) => waiting('CrashLoopBackOff', '', { imageID })),
  }),
];
const [OLD, NEW] = ['docker.io/team/web@sha256:aa', 'docker.io/team/web@sha256:bb'];

describeRule('one-tag-two-images', {
  usual: {
    object: 'Deployment/web',
    field: `${CONTAINER}.image`,
    says: 'One tag, two images: 1 of 2 Pods still runs an older team/web:v1.',
    fix: 'Pin the digest: set "team/web:v1@sha256:bb"',
    pods: 'web-0',
    tone: 'amber',
    breaks: [],
  },
  reports: { 'two digests, without counting a Pod that has none': [running([OLD, NEW, ''])] },
  ignores: {
    'equal digests': running([OLD, OLD]),
    'a local ID beside a digest': running([OLD, 'sha256:bb']),
    'the digest of a mirror': running([OLD, 'mirror.example.com/web@sha256:bb']),
    'a pinned name': running([OLD, NEW], NEW),
  },
});

describeRule('image-not-found', {
  usual: { object: 'Deployment/web', field: `${CONTAINER}.image`, pods: 'web-0' },
  reports: {
    'a mistyped name': [pulling('ngnix'), missing('ngnix', 'nginx')],
    'a mistyped name, and keeps its tag': [
      pulling('ngnix:alpine', {}, 'ImagePullBackOff'),
      missing('ngnix:alpine', 'nginx:alpine'),
    ],
    'no fix if the tag is wrong too': [pulling('ngnix:99'), missing('ngnix:99')],
    'no fix for a digest': [pulling(DIGEST), missing(DIGEST)],
    'a mistyped latest': [pulling('nginx:latset'), missing('nginx:latset', 'nginx:latest')],
    'a mistyped alpine': [pulling('nginx:alpien'), missing('nginx:alpien', 'nginx:alpine')],
    'a mistyped stable': [pulling('nginx:stabel'), missing('nginx:stabel', 'nginx:stable')],
    'a digit too many': [pulling('nginx:1.277'), missing('nginx:1.277', 'nginx:1.27')],
    'no fix for a tag of one character': [pulling('nginx:9'), missing('nginx:9')],
    'an invalid name': [
      pulling('Nginx', {}, 'InvalidImageName'),
      { says: 'Nginx is not a valid image name.' },
    ],
    'an image that may not be pulled': [
      pulling('nginx:1.27', {}, 'ErrImageNeverPull'),
      { says: 'The image nginx:1.27 is not on the node, and the pull policy is Never.' },
    ],
    'a private registry': [
      pulling('registry.example.com/shop'),
      {
        says: 'registry.example.com/shop cannot be pulled without a Secret for its registry.',
        fix: 'Create a Secret: type kubectl create secret docker-registry regcred -n default --docker-server=registry.example.com --docker-username=me --docker-password=example',
      },
    ],
    'the second container': [
      workload({
        others: [{ name: 'logs', image: 'no-such' }],
        pods: [waiting('ErrImagePull', '', { name: 'logs' })],
      }),
      { ...missing('no-such'), field: `${SPEC}.containers[1].image` },
    ],
    'a rollback while an old Pod serves': [
      pulling('no-such', { oldPods: [unready(), {}] }),
      { ...missing('no-such'), fix: 'Roll back: rollBack Deployment/web' },
    ],
    'a rollback from a version that is not released yet': [
      pulling('nginx:1.99', { oldPods: [{}] }),
      { ...missing('nginx:1.99'), fix: 'Roll back: rollBack Deployment/web' },
    ],
    'a correction before a rollback': [
      pulling('ngnix', { oldPods: [{}] }),
      missing('ngnix', 'nginx'),
    ],
    'no rollback to Pods that are not ready': [
      pulling('no-such', { oldPods: [unready()] }),
      missing('no-such'),
    ],
    'no fix for a StatefulSet': [
      pulling('ngnix', { kind: 'StatefulSet', oldPods: [{}] }),
      { ...missing('ngnix'), object: 'StatefulSet/web' },
    ],
    'a bare Pod': [barePod({ image: 'ngnix' }), IN_POD],
    'a bare Pod that has run another image': [
      barePod({ image: 'nginx', containerID: 'old' }),
      IN_POD,
    ],
    'the Event of a real runtime without its repetitions': [
      [
        realPull('Back-off'),
        event('Pod/web-0', 'Failed', 'Error: ErrImagePull'),
        event(
          'Pod/web-0',
          'Failed',
          'Failed to pull image "shop": rpc error: code = NotFound desc = failed to resolve reference "shop": denied',
        ),
      ],
      { says: 'shop cannot be pulled: denied' },
    ],
    'the status of a real container without an Event': [
      realPull('Back-off pulling image "shop": ErrImagePull: denied'),
      { says: 'shop cannot be pulled: denied' },
    ],
    'a real status that only repeats': [
      realPull('ErrImagePull:'),
      { says: 'shop cannot be pulled: ErrImagePull:' },
    ],
    'no other tag for one that exists': [
      pulling('nginx:1.27.1', {}, 'ErrImageNeverPull'),
      { says: 'The image nginx:1.27.1 is not on the node, and the pull policy is Never.' },
    ],
  },
  ignores: {
    'another reason to wait': pulling('ngnix', {}, 'ContainerCreating'),
    'a container that runs': workload({ pods: [unready()] }),
    'the status of the previous image of a bare Pod': barePod({ image: 'no-such' }),
  },
});

const notCreated = (message: string, reason = 'CreateContainerConfigError') =>
  workload({ pods: [waiting(reason, message)] });
const notStarted = (message: string, container: object = {}) =>
  workload({ container, pods: [unready(backingOff(terminated(128, 'StartError', message)))] });
const noSandbox = (message: string, spec: object = {}, status = 'False') => [
  workload({ spec, pods: [condition('PodReadyToStartContainers', status)] }),
  event('Pod/web-0', 'FailedCreatePodSandBox', message),
];
const inContainer = (field: string, why: string) => ({
  field: `${CONTAINER}.${field}`,
  says: `app cannot start: ${why}.`,
});
const inPod = (field: string, why: string) => ({
  field: `${SPEC}.${field}`,
  says: `The Pod cannot start: ${why}.`,
});
const unexplained = (reason: string) => ({
  field: CONTAINER,
  says: `app cannot start: ${reason}.`,
  fix: 'Show the Pod: inspect Pod/web-0',
});
const mount = (why: string) =>
  notStarted(`error mounting "/var/lib/x" to rootfs at "/data": ${why}`);
const TOO_LOW = 'its memory limit is too low for the runtime to set it up';
const NON_ROOT = inContainer(
  'securityContext',
  'runAsNonRoot requires a numeric user ID other than 0',
);
const NO_SUB_PATH = inContainer('volumeMounts', 'a subPath cannot be prepared in its volume');
const NOT_FOUND = 'exec: "serve": executable file not found in $PATH';
const SERVE = { command: ['serve', '-v'], args: ['fast'] };

describeRule('container-cannot-start', {
  usual: { object: 'Deployment/web', pods: 'web-0' },
  reports: {
    'an image that runs as root': [
      notCreated('container has runAsNonRoot and image will run as root'),
      NON_ROOT,
    ],
    'the user 0': [notCreated("container's runAsUser breaks non-root policy"), NON_ROOT],
    'a tiny memory limit': [
      notStarted('container init was OOM-killed (memory limit too low?)'),
      inContainer('resources.limits.memory', TOO_LOW),
    ],
    'a huge CPU limit': [
      notStarted('write cpu.max: invalid argument'),
      inContainer('resources.limits.cpu', 'its CPU limit is higher than the kernel allows'),
    ],
    'a seccomp profile': [
      notCreated('cannot load seccomp profile', 'CreateContainerError'),
      inContainer('securityContext', 'the node has no valid file for its seccomp profile'),
    ],
    'an AppArmor profile': [
      notCreated('apparmor profile not found'),
      inContainer('securityContext', 'its AppArmor profile is not loaded on the node'),
    ],
    'a relative directory': [
      notStarted('Cwd must be an absolute path'),
      inContainer('workingDir', 'workingDir is not an absolute path'),
    ],
    'a directory that cannot be made': [
      notStarted('container init: mkdir /a: read-only'),
      inContainer('workingDir', 'its workingDir cannot be created'),
    ],
    'a zero byte': [
      notStarted('value contains nul byte'),
      inContainer('env', 'an environment variable contains a null byte'),
    ],
    'an unknown user': [
      notCreated('no users found'),
      inContainer('image', "its image's USER refers to an account that is not in the image"),
    ],
    'a subPath': [notCreated('failed to prepare subPath for volumeMount "data"'), NO_SUB_PATH],
    'a subPath in a missing directory': [
      notCreated('stat /data: no such file or directory'),
      NO_SUB_PATH,
    ],
    'a directory over a file': [
      mount('cannot create subdirectories in "/data": not a directory'),
      inContainer(
        'volumeMounts',
        'the mount at /data needs a directory but found a file. To mount a single file, use an existing subPath',
      ),
    ],
    'a file over a directory': [
      mount('mount: not a directory'),
      inContainer('volumeMounts', 'a file is mounted over the directory /data'),
    ],
    'a mount in a read-only volume': [
      mount('mkdir: read-only file system'),
      inContainer(
        'volumeMounts',
        'the mount point /data cannot be created inside a read-only volume',
      ),
    ],
    'another failed mount': [
      mount('invalid argument'),
      inContainer('volumeMounts', 'no volume can be mounted at /data'),
    ],
    'no command': [
      notCreated('no command specified'),
      inContainer('image', 'neither the container nor its image specifies a command'),
    ],
    'a missing program': [
      notStarted(NOT_FOUND, SERVE),
      inContainer('command', 'its image does not contain the executable serve'),
    ],
    'a missing program in arguments': [
      notStarted('exec: "/serve": no such file or directory', { args: ['/serve'] }),
      inContainer('args', 'its image does not contain the executable /serve'),
    ],
    'a file that cannot be executed': [
      notStarted('exec: "serve": permission denied', SERVE),
      inContainer('command', 'serve is not an executable file'),
    ],
    'a first failure before its restart': [
      workload({
        container: SERVE,
        pods: [unready({ state: terminated(128, 'StartError', 'exec: "serve": is a directory') })],
      }),
      inContainer('command', 'serve is not an executable file'),
    ],
    'a missing program of the image': [notStarted(NOT_FOUND), unexplained('StartError')],
    'a program of the image that cannot be executed': [
      notStarted('exec: "serve": permission denied'),
      unexplained('StartError'),
    ],
    'an unknown failure without its message': [
      notStarted('password=secret', SERVE),
      unexplained('StartError'),
    ],
    'an unknown refusal by its reason': [
      notCreated('password=secret'),
      unexplained('CreateContainerConfigError'),
    ],
    'a sandbox that is too small for a container limit': [
      noSandbox('memory limit too low'),
      inPod('containers[0].resources.limits.memory', TOO_LOW),
    ],
    'a sandbox that is too small for a Pod limit': [
      noSandbox('memory limit too low', { resources: { limits: { memory: '1Mi' } } }),
      inPod('resources.limits.memory', TOO_LOW),
    ],
    'an unknown handler': [
      noSandbox('no runtime for "runsc" is configured'),
      inPod('runtimeClassName', "the node's runtime has no handler for its RuntimeClass"),
    ],
    'a missing RuntimeClass': [
      noSandbox('runtimeclass.node.k8s.io "gvisor" not found'),
      inPod('runtimeClassName', 'its RuntimeClass does not exist'),
    ],
    'a long host name': [
      noSandbox('FQDN web.example is too long'),
      inPod('setHostnameAsFQDN', 'its full host name has more than 64 characters'),
    ],
    'a sysctl': [
      noSandbox('write /proc/sys/net/x: invalid argument'),
      inPod('securityContext.sysctls', 'the kernel refuses the value of a sysctl'),
    ],
  },
  ignores: {
    'a container that is being created': notCreated('', 'ContainerCreating'),
    'a container that crashes': workload({ pods: [unready(backingOff(terminated(1)))] }),
    'a missing Secret': notCreated('secret "login" not found'),
    'a missing key': notCreated("couldn't find key MODE in ConfigMap default/settings"),
    'a sandbox that exists by now': noSandbox('memory limit too low', {}, 'True'),
    'a sandbox that waits for the network': noSandbox('failed to setup network'),
  },
});
