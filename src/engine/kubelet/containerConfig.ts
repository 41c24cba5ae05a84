import type { Pod } from '../api/core/pod/fields.ts';
import { codeTasks } from '../api/core/pod/ownCode.ts';
import { expand } from '../runtime/expand.ts';
import type { User } from '../shell/FileSystem.ts';
import { absolutePath } from '../shell/paths.ts';
import type { EnvironmentSources } from './environment.ts';
import { environmentOf } from './environment.ts';
import type { Image } from '../runtime/images/Image.ts';
import { imageOf } from '../runtime/images/imageOf.ts';
import { hostnameOf, netFiles } from '../runtime/netFiles.ts';
import type { AnyContainer } from './podSpec.ts';
import { initContainersOf, isSidecar, podDesc } from './podSpec.ts';
import { burstableOomScore } from './podCgroup.ts';
import { portOf } from './ports.ts';
import type { Fetched } from './references.ts';
import type { NewContainer } from '../runtime/Cri.ts';
import { containerMounts } from './volumes/containerMounts.ts';
import type { BuiltImage } from '../api/DockerCall.ts';
import { builtFacts, groupsOf, onBaseImage } from '../runtime/images/builtImage.ts';
import { subPathError } from './volumes/hostChecks.ts';
import type { StartRefusal } from '../sim/FailureReason.ts';

interface ConfigSources extends EnvironmentSources {
  readonly attempt: number;
  /** The objects behind the Pod's volumes. */
  readonly volumes: Fetched;
  readonly builtImage: (name: string) => BuiltImage | undefined;
  readonly now: number;
}

/** The annotation for a container's AppArmor profile from before the field. */
const APP_ARMOR = 'container.apparmor.security.beta.kubernetes.io/';

/** The user of a stand-in that must not run as root. */
const NON_ROOT = { uid: 65_532 };

/** Returns the user of a container, or why it must not run. Models: kuberuntime verifyRunAsNonRoot */
export function userFor(
  c: AnyContainer,
  pod: Pod,
  image: Image,
  built?: BuiltImage,
): User | string {
  const context = { ...pod.spec?.securityContext, ...c.securityContext };
  const { runAsUser, runAsGroup, runAsNonRoot, fsGroup, supplementalGroups = [] } = context;
  const own: Image['user'] = image.base === 'unknown' && runAsNonRoot ? NON_ROOT : image.user;
  const uid = runAsUser ?? own?.uid ?? 0;
  if (runAsNonRoot) {
    const where = `(pod: "${podDesc(pod)}", container: ${c.name})`;
    if (runAsUser === 0) return `container's runAsUser breaks non-root policy ${where}`;
    if (runAsUser === undefined && own?.name !== undefined) {
      return `container has runAsNonRoot and image has non-numeric user (${own.name}), cannot verify user is non-root ${where}`;
    }
    if (uid === 0) return `container has runAsNonRoot and image will run as root ${where}`;
  }
  const account =
    built || (uid > 0 && image.base !== 'scratch')
      ? groupsOf(built ?? { from: c.image ?? '', files: {} }, uid)
      : undefined;
  const ofImage = context.supplementalGroupsPolicy === 'Strict' ? [] : (account?.groups ?? []);
  const groups = [...ofImage, ...(fsGroup === undefined ? [] : [fsGroup]), ...supplementalGroups];
  const gid = runAsGroup ?? (uid === own?.uid ? (own.gid ?? uid) : (account?.gid ?? 0));
  return { uid, gid, groups };
}

/** Returns a container's security context with the profiles of its Pod that must be on the node. */
function securityOf({ name, securityContext }: AnyContainer, pod: Pod): NewContainer['security'] {
  const { seccompProfile, appArmorProfile } = pod.spec?.securityContext ?? {};
  const annotated = pod.metadata?.annotations?.[APP_ARMOR + name];
  const localhostProfile = annotated
    ? /^localhost\/(.*)/.exec(annotated)?.[1]
    : appArmorProfile?.localhostProfile;
  const isUnconfined = annotated
    ? annotated === 'unconfined'
    : appArmorProfile?.type === 'Unconfined';
  if (!seccompProfile?.localhostProfile && !localhostProfile && !isUnconfined)
    return securityContext;
  return {
    ...(seccompProfile && { seccompProfile }),
    ...(isUnconfined && { appArmorProfile: { type: 'Unconfined' } }),
    ...(localhostProfile && { appArmorProfile: { type: 'Localhost', localhostProfile } }),
    ...securityContext,
  };
}

function declaredPorts(c: AnyContainer): readonly number[] {
  const own = (c.ports ?? []).filter((p) => p.protocol !== 'UDP').map((p) => p.containerPort);
  const probed = [c.startupProbe, c.readinessProbe, c.livenessProbe].map((probe) =>
    portOf(c, (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port),
  );
  return [...new Set([...own, ...probed])].filter((port) => port !== undefined);
}

function isOomProtected({ spec, status }: Pod): boolean {
  return status?.qosClass === 'Guaranteed' || spec?.priorityClassName === 'system-node-critical';
}

function isTask(c: AnyContainer, pod: Pod): boolean {
  if (initContainersOf(pod).some(({ name }) => name === c.name)) return !isSidecar(c);
  if (pod.metadata?.ownerReferences?.some(({ kind }) => kind === 'Job')) return true;
  // Helm waits for the Pod of a hook or a test to end.
  if (pod.metadata?.annotations?.['helm.sh/hook'] && pod.spec?.restartPolicy !== 'Always')
    return true;
  return codeTasks(pod.spec ?? {}).some(({ name }) => name === c.name);
}

/**
 * Returns what the runtime needs to create a container, or the error that prevents it.
 * Models: kuberuntime_container.go generateContainerConfig
 */
export function containerConfig(
  c: AnyContainer,
  sources: ConfigSources,
): NewContainer | StartRefusal {
  const { pod, podIP = '', facts, attempt, volumes, builtImage, now } = sources;
  const built = builtImage(c.image ?? '');
  const variables = environmentOf(c, sources);
  if ('error' in variables) return variables;
  const { env } = variables;
  const mounts = containerMounts(c, { pod, facts, fetched: volumes, builtImage }, env, now);
  if (typeof mounts === 'string') return { error: mounts, failure: { is: 'subPathInvalid' } };
  for (const mount of mounts) {
    const error = subPathError(
      mount,
      c.name ?? '',
      { pod, facts, fetched: volumes },
      sources.machine,
    );
    if (error) return { error, failure: { is: 'subPathInvalid', path: mount.path } };
  }
  const image = built ? builtFacts(built) : imageOf(c.image ?? '');
  const user = userFor(c, pod, image, built);
  if (typeof user === 'string') return { error: user, failure: { is: 'runsAsRoot' } };
  const workingDir = c.workingDir || image.workingDir;
  const pidsOf = pod.spec?.shareProcessNamespace ? '' : c.targetContainerName || undefined;
  const security = securityOf(c, pod);
  const sysctls = pod.spec?.securityContext?.sysctls;
  const oomScoreAdj = burstableOomScore(c, pod, facts.memory);
  const spec: NewContainer = {
    podUid: pod.metadata!.uid!,
    name: c.name ?? '',
    attempt,
    image: c.image ?? '',
    command: (c.command ?? []).map((word) => expand(word, env)),
    args: (c.args ?? []).map((word) => expand(word, env)),
    env: { HOSTNAME: hostnameOf(pod, facts.settings), ...image.env, ...env },
    files: netFiles(pod, podIP || facts.ip, facts.settings),
    mounts,
    user,
    ...(workingDir && { workingDir: absolutePath('/', workingDir) }),
    ...(c.workingDir && !c.workingDir.startsWith('/') && { relativeWorkingDir: true }),
    ...(c.securityContext?.readOnlyRootFilesystem && { readOnlyRoot: true }),
    ...((c.stdin || c.tty) && { input: true }),
    ...(c.stdinOnce && { inputOnce: true }),
    ...(c.tty && { tty: true }),
    ...(security && { security }),
    ...(sysctls && { sysctls }),
    ...(isTask(c, pod) && { isTask: true }),
    ...(pidsOf !== undefined && { pidsOf }),
    ports: declaredPorts(c),
    terminationMessagePath: absolutePath('/', c.terminationMessagePath ?? '/dev/termination-log'),
    logAsMessage: c.terminationMessagePolicy === 'FallbackToLogsOnError',
    annotations: pod.metadata?.annotations ?? {},
    ...(pod.metadata?.labels && { labels: pod.metadata.labels }),
    ...(isOomProtected(pod) && { oomProtected: true }),
    ...(oomScoreAdj !== undefined && { oomScoreAdj }),
    ...(pod.spec?.resources?.limits && { podLimits: pod.spec.resources.limits }),
    ...(c.resources && { resources: c.resources as NonNullable<NewContainer['resources']> }),
  };
  return built ? onBaseImage(spec, built) : spec;
}
