import { beforeAll, describe, expect, it } from 'vitest';
import { createCluster } from '../../../clients/library/library.ts';
import { PodLab } from '../../../tooling/testing/PodLab.ts';
import type { Pod } from '../../api/core/pod/fields.ts';

/** A Pod: the row of the table in the runtime's `SPEC.md`, its container, its other fields, and its outcome. */
type Case = readonly [row: number, container: string, spec: string, state: string, text: string];

const NGINX = 'image: nginx';
const SLEEPS = 'image: busybox, command: [sleep, 1d]';
const CREATING = 'ContainerCreating';
const CONFIG_ERROR = 'CreateContainerConfigError';
const CREATE_ERROR = 'CreateContainerError';
const START_ERROR = 'StartError 128';
const EXEC_ERROR = 'Error 255';

const MAP = 'configMap: { name: files, defaultMode: 0755 }';
const volumes = (...sources: string[]): string =>
  `volumes: [${sources.map((source, i) => `{ name: v${i}, ${source} }`).join()}]`;
const mounts = (...paths: string[]): string =>
  `${NGINX}, volumeMounts: [${paths.map((path, i) => `{ name: v${i}, mountPath: ${path} }`).join()}]`;
const host = (path: string): string => volumes(`hostPath: { path: ${path} }`);
const limit = (amounts: string): string =>
  `resources: { requests: { cpu: 1m }, limits: { ${amounts} } }`;
const sysctl = (name: string, value: string): string =>
  `securityContext: { sysctls: [{ name: ${name}, value: '${value}' }] }`;
const profile = (kind: string): string =>
  `securityContext: { ${kind}Profile: { type: Localhost, localhostProfile: mine } }`;
const script = (name: string): string => `${mounts('/s')}, command: [/s/${name}]`;

// oxfmt-ignore
const CASES: readonly Case[] = [
  [1, `${NGINX}, resources: { requests: { cpu: 99 } }`, '', 'OutOfcpu', 'Pod was rejected'],
  [1, NGINX, 'nodeSelector: { a: b }', 'NodeAffinity', 'Pod was rejected'],
  [1, NGINX, 'os: { name: windows }', 'PodOSNotSupported', 'Pod was rejected'],
  [0, `${SLEEPS}, ports: [{ containerPort: 1, hostPort: 81 }]`, '', 'Running', ''],
  [1, `${SLEEPS}, ports: [{ containerPort: 1, hostPort: 81 }]`, '', 'NodePorts', 'free ports'],
  [2, NGINX, sysctl('net.core.somaxconn', '1024'), 'SysctlForbidden', 'not allowlisted'],
  [3, mounts('/a'), volumes('secret: { secretName: x }'), CREATING, 'secret "x" not found'],
  [3, mounts('/a'), volumes('configMap: { name: files, items: [{ key: x, path: x }] }'), CREATING, 'non-existent config key: x'],
  [0, SLEEPS, volumes('secret: { secretName: unused }'), 'Running', ''],
  [4, mounts('/a'), host('/var/run/docker.sock, type: Socket'), CREATING, 'docker.sock is not a socket file'],
  [0, mounts('/a'), host('/run/containerd/containerd.sock, type: Socket'), 'Running', ''],
  [4, mounts('/a'), host('/etc/app.conf, type: File'), CREATING, '/etc/app.conf is not a file'],
  [4, mounts('/a'), host('/etc/hosts, type: Directory'), CREATING, '/etc/hosts is not a directory'],
  [4, mounts('/a'), host('/dev/sdb, type: BlockDevice'), CREATING, 'is not a block device'],
  [4, mounts('/a'), host('/new/f, type: FileOrCreate'), CREATING, 'open /new/f: no such file'],
  [4, mounts('/a'), volumes('persistentVolumeClaim: { claimName: disk }'), CREATING, 'for volume "disk" : path "/mnt/ssd" does not exist'],
  [4, mounts('/a'), volumes('emptyDir: { medium: memory }'), CREATING, 'unknown storage medium "memory"'],
  [4, mounts('/a'), volumes('emptyDir: { medium: HugePages }'), CREATING, 'no resource request for huge pages'],
  [5, `${SLEEPS}, ${limit('memory: 256')}`, '', CREATING, 'FailedCreatePodSandBox'],
  [5, `${SLEEPS}, ${limit('memory: 1Mi')}`, '', CREATING, 'container init was OOM-killed (memory limit too low?)'],
  [5, `${SLEEPS}, ${limit('memory: 1Mi')}`, 'initContainers: [{ name: i, image: busybox }]', START_ERROR, 'memory limit too low?'],
  [0, `${SLEEPS}, ${limit('memory: 8Mi')}`, '', 'Running', ''],
  [6, NGINX, 'runtimeClassName: runsc', CREATING, 'no runtime for "runsc" is configured'],
  [0, NGINX, 'runtimeClassName: runc', 'Running', ''],
  [7, NGINX, `setHostnameAsFQDN: true, subdomain: ${'s'.repeat(40)}`, CREATING, 'sandbox: failed to construct FQDN'],
  [7, NGINX, sysctl('net.ipv4.ip_local_port_range', '9 1'), CREATING, 'ip_local_port_range: invalid argument'],
  [8, 'image: Nginx', '', 'InvalidImageName', 'invalid reference format'],
  [8, 'image: httpd, imagePullPolicy: Never', '', 'ErrImageNeverPull', 'is not present'],
  [9, `${NGINX}, envFrom: [{ secretRef: { name: x } }]`, '', CONFIG_ERROR, 'secret "x" not found'],
  [9, `${NGINX}, env: [{ name: A, valueFrom: { configMapKeyRef: { name: files, key: x } } }]`, '', CONFIG_ERROR, "couldn't find key x"],
  [10, NGINX, 'securityContext: { runAsNonRoot: true }', CONFIG_ERROR, 'will run as root'],
  [10, 'image: memcached', 'securityContext: { runAsNonRoot: true }', CONFIG_ERROR, 'non-numeric user (memcache)'],
  [11, mounts('/a, subPath: bare/x'), volumes(MAP), CONFIG_ERROR, 'failed to prepare subPath for volumeMount "v0"'],
  [11, mounts('/a, subPath: x'), host('/absent'), CONFIG_ERROR, 'stat /absent: no such file'],
  [11, mounts('/a, subPathExpr: $(X)'), volumes('emptyDir: {}'), CONFIG_ERROR, 'missing value for X'],
  [12, 'image: gcr.io/distroless/static', '', CREATE_ERROR, 'no command specified'],
  [13, NGINX, profile('seccomp'), CREATE_ERROR, 'open /var/lib/kubelet/seccomp/mine: no such file'],
  [13, `${NGINX}, ${profile('appArmor')}`, '', CREATE_ERROR, 'apparmor profile not found mine'],
  [0, `${NGINX}, securityContext: { seccompProfile: { type: RuntimeDefault } }`, profile('seccomp'), 'Running', ''],
  [14, mounts('/etc/nginx/fastcgi_params'), volumes('emptyDir: {}'), START_ERROR, 'fastcgi_params": not a directory'],
  [14, mounts('/etc/nginx/nginx.conf, subPath: misspelt'), volumes(MAP), START_ERROR, 'not a directory'],
  [14, mounts('/etc/nginx/nginx.conf'), host('/etc/nginx/nginx.conf'), START_ERROR, 'error mounting "/etc/nginx/nginx.conf"'],
  [14, mounts('/etc/localtime'), host('/usr/share/zoneinfo/Seoul'), START_ERROR, 'not a directory'],
  [14, mounts('/docker-entrypoint-initdb.d, subPath: bare').replace('nginx', 'postgres'), volumes(MAP), START_ERROR, 'not a directory'],
  [14, mounts('/etc/passwd/a'), volumes('emptyDir: {}'), START_ERROR, 'passwd": not a directory'],
  [14, mounts('/usr/share/nginx/html, subPath: bare'), volumes(MAP), START_ERROR, 'flags=MS_BIND|MS_REC: not a directory'],
  [14, mounts('/a', '/a/f, subPath: bare'), volumes(MAP, MAP), START_ERROR, 'at "/a/f": mount src='],
  [0, mounts('/a', '/a/b'), volumes(MAP, MAP), 'Running', ''],
  [0, mounts('/a', '/a/b/f, subPath: bare'), volumes('emptyDir: {}', MAP), 'Running', ''],
  [0, mounts('/host, readOnly: true', '/host/proc'), volumes('hostPath: { path: / }', 'hostPath: { path: /proc }'), 'Running', ''],
  [15, mounts('/run/secrets'), volumes(MAP), START_ERROR, 'rootfs/run/secrets/kubernetes.io: read-only file system'],
  [0, mounts('/var/run/secrets'), volumes(MAP), 'Running', ''],
  [15, mounts('/etc'), volumes(MAP), START_ERROR, 'rootfs/etc/hosts: read-only file system'],
  [15, mounts('/a, readOnly: true', '/a/b'), volumes('emptyDir: {}', MAP), START_ERROR, 'rootfs/a/b: read-only file system'],
  [15, mounts('/proc/a'), volumes('emptyDir: {}'), START_ERROR, 'because it is inside /proc'],
  [15, mounts('/'), volumes('emptyDir: {}'), START_ERROR, 'on the top of rootfs'],
  [16, `${NGINX}, workingDir: app`, '', START_ERROR, 'runc create failed: Cwd must be an absolute path'],
  [16, `${NGINX}, workingDir: /etc/passwd`, '', START_ERROR, 'mkdir /etc/passwd: not a directory'],
  [16, `${mounts('/a')}, workingDir: /a/b`, volumes(MAP), START_ERROR, 'mkdir /a/b: read-only file system'],
  [0, `${SLEEPS}, workingDir: /new, securityContext: { readOnlyRootFilesystem: true, capabilities: { add: [NONE] } }`, '', 'Running', ''],
  [17, `${NGINX}, ${limit('cpu: 200Mi')}`, '', START_ERROR, 'failed to write "20971520000000 100000"'],
  [17, `${NGINX}, env: [{ name: A, value: "a\\0" }]`, '', START_ERROR, '"A": contains nul byte'],
  [18, `${NGINX}, command: [serve]`, '', START_ERROR, 'exec: "serve": executable file not found in $PATH'],
  [18, mounts('/usr/local/bin').replace('nginx', 'redis'), volumes(MAP), START_ERROR, '"docker-entrypoint.sh": executable file not found'],
  [18, script('absent'), volumes(MAP), START_ERROR, 'stat /s/absent: no such file or directory'],
  [19, script('bare'), volumes('configMap: { name: files }'), START_ERROR, 'exec: "/s/bare": permission denied'],
  [19, `${NGINX}, command: [/etc]`, '', START_ERROR, 'exec: "/etc": is a directory'],
  [20, script('bare'), volumes(MAP), EXEC_ERROR, 'exec /s/bare: exec format error'],
  [20, script('crlf'), volumes(MAP), EXEC_ERROR, 'exec /s/crlf: no such file or directory'],
  [20, `${SLEEPS}, envFrom: [{ configMapRef: { name: long } }]`, '', EXEC_ERROR, 'exec /bin/sleep: argument list too long'],
];

const OBJECTS = `
{ apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: { name: runsc }, handler: runsc }
---
{ apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: { name: runc }, handler: runc }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  local: { path: /mnt/ssd }
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/os, operator: Exists }] }] } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: disk }
spec: { storageClassName: '', accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }`;

const podOf = ([, container, spec]: Case, i: number): string =>
  `{ apiVersion: v1, kind: Pod, metadata: { name: p${i} }, spec: { nodeName: worker-1, restartPolicy: Never, containers: [{ name: main, ${container} }], ${spec} } }`;

function stateOf({ status }: Pod): string | undefined {
  const { waiting, terminated, running } = status?.containerStatuses?.[0]?.state ?? {};
  const ended = terminated && `${terminated.reason} ${terminated.exitCode}`;
  return status?.reason ?? (running ? 'Running' : (ended ?? waiting?.reason));
}

describe('[KU70] refusals before a program begins', () => {
  let lab: PodLab;

  beforeAll(async () => {
    lab = new PodLab(await createCluster({ controlPlanes: 1, nodes: 1 }));
    await lab.configure('files', { bare: 'echo hi\n', crlf: '#!/bin/sh\r\necho hi\r\n' });
    await lab.configure('long', { TEXT: '가'.repeat(44_000) });
    await lab.apply(OBJECTS, '5s');
    const pods = CASES.map(podOf).join('\n---\n');
    await lab.apply(pods.replace(/image: (nginx|busybox)\b/g, '$&:1.27'), '90s');
  });

  it('has a case for each of the twenty rows', () => {
    expect(new Set(CASES.map(([row]) => row).filter(Boolean)).size).toBe(20);
  });

  it.each(CASES.map((c, i) => [c[0], `p${i}`, c[3], c[4]] as const))(
    'row %i: %s is %s with: %s',
    async (_, name, state, text) => {
      const path = `/api/v1/namespaces/default/pods/${name}`;
      const { body: pod } = await lab.cluster.request<Pod>({ path });
      const events = await lab.events(name);
      const log = state.includes(' ') ? await lab.kubectl(`logs ${name} -c main`) : '';
      expect(stateOf(pod), events).toBe(state);
      expect(state === EXEC_ERROR ? log : `${events}\n${pod.status?.message}`).toContain(text);
      expect(log !== '').toBe(state === EXEC_ERROR);
    },
  );
});
