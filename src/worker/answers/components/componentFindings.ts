import { HOST_VARIABLE } from '../../../engine/addons/ebpfagent/AgentStart.ts';
import { MANIFEST_FOLDER } from '../../../engine/api/ClusterCommand.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { API_PORT, ENDPOINT_IP } from '../../../engine/api/kubeconfig/clusterEndpoint.ts';
import { KUBELET_CONFIG } from '../../../engine/api/nodePaths.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { systemdOf } from '../../../engine/machine/systemd/startProcesses.ts';
import type { ProgramFailure } from '../../../engine/startup/ProgramFailure.ts';
import { josa } from '../../../protocol/josa.ts';
import type { Finding, QuotedLine, Worded } from '../../../protocol/problems.ts';
import { workloadOf } from '../../read/workloadOf.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { etcdMajority } from '../../simulated/etcdMembers.ts';
import { GO_TO_LINE } from '../diagnosis/actions.ts';
import type { Action } from '../diagnosis/Rule.ts';
import { code } from '../diagnosis/wording.ts';
import type { Ailment } from '../../simulated/ailments.ts';
import { aboutFailure, aboutProgram, needsOwnAddress } from './causeWording.ts';
import type { Place } from './placeOf.ts';
import { lineIn, placeOf } from './placeOf.ts';
import { hasLasted, isWaiting, missingVoters, rootCauses } from '../../simulated/rootCauses.ts';

/** The parts of a finding that differ between the kinds of problems. */
interface Report extends Pick<Finding, 'id' | 'says'> {
  readonly action: Action;
  readonly place?: Place | undefined;
  readonly log?: string;
}

const LOG_MAX = 200;
const NOT_RUNNING = { en: 'is not running', ko: '실행되고 있지 않습니다' };

/** Returns a button that types a command into the terminal. */
export function typed(line: string, en: string, ko: string): Action {
  return { button: { en, ko }, remedy: { do: 'type', line } };
}

const quotedForShell = (path: string): string =>
  /^[\w./:@-]+$/.test(path) ? path : `"'${path.replace(/[^\w./:@ -]/g, '?')}'"`;

function openLine(machine: string, { file, line }: QuotedLine): Action {
  const command = `ssh ${machine} vi +${line} ${quotedForShell(file)}`;
  return typed(command, `Open line ${line}`, `${line}번째 줄 열기`);
}

/** Returns the button for the log of a program. None of them but an add-on's needs an API server. */
function showLog({ program, site }: Ailment, { pod }: ProgramFailure): Action {
  const { machine, runtime } = site;
  const newest = `$(crictl ps -a -q --name ${program} | head -1)`;
  const [newestRun] = runtime.statics.runOf(program)?.containers ?? [];
  const hasLog = pod !== undefined && (newestRun !== undefined || !pod.endsWith(`-${machine}`));
  const line = hasLog
    ? `ssh ${machine} 'crictl logs --tail 10 ${newest}'`
    : `ssh ${machine} journalctl -u ${pod === undefined ? program : 'kubelet'} -n 10`;
  return typed(line, 'Show the log', '로그 보기');
}

/** Returns the button that gives the eBPF agent's workload the cluster's address. */
function setOwnAddress(c: Cluster, { pod: key }: ProgramFailure): Action | undefined {
  const objects = storedObjects(c);
  const pod = objects.get(`Pod/${key}`) as Pod | undefined;
  const { kind, metadata } = pod ? workloadOf(objects, pod) : {};
  if (kind !== 'DaemonSet') return undefined;
  const variables = `${HOST_VARIABLE}=${ENDPOINT_IP} KUBERNETES_SERVICE_PORT=${API_PORT}`;
  const line = `kubectl set env -n ${metadata!.namespace} daemonset/${metadata!.name} ${variables}`;
  return typed(line, 'Set the address', '주소 설정');
}

/** Returns the end of a log line, without klog's header. */
function logEnd(log: string): string {
  const text = log.replace(/^[IWEF]\d{4} .*?\] /, '').trim();
  return text.length > LOG_MAX ? `…${text.slice(1 - LOG_MAX)}` : text;
}

/** Returns the report for a program that has not read its changed file yet. */
function outdated(c: Cluster, a: Ailment, { file }: QuotedLine): Omit<Report, 'id'> | undefined {
  const { program, failure, since, symptom } = a;
  const { machine, runtime } = a.site;
  const isUnit = program === 'kubelet' || program === 'containerd';
  const needsReload = isUnit && systemdOf(c.sim, machine)!.status(program, 0).needsReload;
  const isNewer = (runtime.files.host.find(file)?.modifiedAt ?? 0) > since;
  const isRead = file.startsWith(MANIFEST_FOLDER) || symptom.kind !== 'crippled';
  if (!failure || (!needsReload && (isRead || !isNewer))) return undefined;
  const restart = isUnit
    ? `${needsReload ? 'systemctl daemon-reload; ' : ''}systemctl restart ${program}`
    : `crictl stop $(crictl ps -q --name ${program})`;
  const state = { en: 'still has its old settings', ko: '아직 이전 설정을 사용합니다' };
  const rest = needsReload
    ? {
        en: 'systemd reads a changed unit only after `daemon-reload`.',
        ko: 'systemd는 `daemon-reload` 후에만 바뀐 유닛을 읽습니다.',
      }
    : {
        en: `It reads ${code(file)} only when it starts.`,
        ko: `${code(file)} 파일은 시작할 때만 읽습니다.`,
      };
  const action = typed(`ssh ${machine} '${restart}'`, 'Restart it', '다시 시작하기');
  return { says: aboutProgram(program, [machine], state, rest), action };
}

function failed(c: Cluster, same: readonly Ailment[], failure: ProgramFailure): Report {
  const a = same[0]!;
  const machines = [...new Set(same.map(({ site }) => site.machine))];
  const place = placeOf(c, a.site, failure);
  const changed = place && !place.stored && outdated(c, a, place.source);
  if (changed) return { id: 'component-fails', ...changed };
  const onMachine = place?.source.line ? openLine(a.site.machine, place.source) : undefined;
  const fix = needsOwnAddress(failure) ? setOwnAddress(c, failure) : onMachine;
  return {
    id: 'component-fails',
    says: aboutFailure(failure, a.symptom, machines),
    action: place?.stored ? GO_TO_LINE : (fix ?? showLog(a, failure)),
    place,
    log: logEnd(failure.log),
  };
}

function absent({ program, site }: Ailment): Report {
  const { machine, kubelet } = site;
  const says = (en: string, ko: string): Worded =>
    aboutProgram(program, [machine], NOT_RUNNING, { en, ko });
  if (program === 'kubelet' || program === 'containerd') {
    const line = `ssh ${machine} systemctl enable --now ${program}`;
    return {
      id: 'component-stopped',
      says: says('Its service is stopped.', '서비스가 중지되었습니다.'),
      action: typed(line, 'Start it', '시작하기'),
    };
  }
  const folder = kubelet.facts.settings.staticPodPath;
  const isUsual = folder.replace(/\/$/, '') === MANIFEST_FOLDER;
  const place = isUsual ? undefined : lineIn(site, KUBELET_CONFIG, 'staticPodPath');
  const list = typed(`ssh ${machine} ls -l ${MANIFEST_FOLDER}`, 'List the folder', '폴더 보기');
  return {
    id: 'manifest-missing',
    says: says(
      `The kubelet cannot find a manifest for it in ${code(folder || 'staticPodPath')}.`,
      `kubelet이 ${code(folder || 'staticPodPath')}에서 매니페스트를 찾지 못합니다.`,
    ),
    action: place?.source.line ? openLine(machine, place.source) : list,
    place,
  };
}

/** Returns the keys of the Pods of some ailments. */
export function ailingPods(ailments: readonly Ailment[]): readonly string[] {
  return ailments.flatMap(({ failure }) => (failure?.pod ? `Pod/${failure.pod}` : []));
}

/** Returns the finding for a process, such as `cp-1/etcd`. */
export function findingOf(at: string, pods: readonly string[], report: Report): Finding {
  const { id, says, action, place, log } = report;
  return {
    id,
    object: pods[0] ?? `Node/${at.split('/')[0]}`,
    field: [],
    ...place?.stored,
    says: { en: says.en, ko: josa(says.ko) },
    at,
    other: at,
    pods,
    tone: 'red',
    ...action,
    component: { ...(place && { source: place.source }), ...(log && { log }) },
  };
}

/** Adds to a finding that other instances of its program do the work. */
function withOthers(c: Cluster, finding: Finding, ailing: ReadonlySet<string>): Finding {
  const all = [c.etcds, c.apiServers, c.schedulers, c.controllerManagers];
  const peers = all.find((list) => list.some((a) => a.name === finding.at));
  const isCarried = peers?.some((a) => a.up && !ailing.has(a.name));
  if (!isCarried || missingVoters(c).length > 0) return finding;
  const { en, ko } = finding.says;
  const says = {
    en: `${en} Another control plane node is handling its work.`,
    ko: `${ko} 다른 컨트롤 플레인 노드가 그 일을 대신합니다.`,
  };
  return { ...finding, says, tone: 'amber' };
}

function withoutMajority(c: Cluster, machines: readonly string[]): Finding {
  const { voters, quorum } = etcdMajority(c);
  const up = voters - machines.length;
  const says = aboutProgram('etcd', machines, NOT_RUNNING, {
    en: `Writes require ${quorum} of ${voters} members, but ${up > 0 ? `only ${up}` : 'none'} can respond. All API clients are blocked.`,
    ko: `쓰기에는 멤버 ${voters}개 중 ${quorum}개가 필요한데 ${up}개만 응답합니다. API를 쓰는 모든 것이 기다립니다.`,
  });
  const button = { en: 'Show the members', ko: '멤버 보기' };
  const action = { button, remedy: { do: 'members' } } as const;
  return findingOf(`${machines[0]}/etcd`, [], { id: 'etcd-no-majority', says, action });
}

/** Ailments with the same identity are one problem: an add-on's on all nodes, or a wrong folder of manifests. */
function identityOf({ id, program, failure, site }: Ailment): string {
  const { machine, runtime, kubelet } = site;
  if (!failure) {
    const isUnit = program === 'kubelet' || program === 'containerd';
    return isUnit || kubelet.facts.settings.staticPodPath === MANIFEST_FOLDER ? id : machine;
  }
  const isOwn = !failure.pod || runtime.statics.runOf(program) || failure.pod.endsWith(machine);
  return isOwn ? id : [program, failure.kind, failure.setting].join();
}

/** Returns the problems of the cluster's own programs. It needs no API server. */
export function componentFindings(c: Cluster, ailments: readonly Ailment[]): readonly Finding[] {
  const lasting = ailments.filter((a) => hasLasted(a, c.sim.now));
  if (lasting.length === 0) return [];
  const causes = rootCauses(c, ailments).filter((a) => lasting.includes(a));
  const groups = new Map<string, Ailment[]>();
  for (const a of causes) groups.set(identityOf(a), [...(groups.get(identityOf(a)) ?? []), a]);
  const ailing = new Set(ailments.map((a) => a.id));
  const findings = [...groups.values()].map((same) => {
    const a = same[0]!;
    const report = a.failure ? failed(c, same, a.failure) : absent(a);
    return withOthers(c, findingOf(a.id, ailingPods(same), report), ailing);
  });
  const down = lasting.some(isWaiting) ? missingVoters(c) : [];
  const isExplained = down.every((machine) => causes.some((a) => a.id === `${machine}/etcd`));
  return isExplained ? findings : [withoutMajority(c, down), ...findings];
}
