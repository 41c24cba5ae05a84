import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { statusNamed } from '../../../../engine/kubelet/status/statusNamed.ts';
import { podTexts } from '../../../../engine/runtime/calls/podTexts.ts';
import { imageOf } from '../../../../engine/runtime/images/imageOf.ts';
import { variableFor } from '../../../../engine/runtime/programs/clientLogin.ts';
import type { Login } from '../../../../engine/runtime/programs/Login.ts';
import type { LoginPart } from '../../../../engine/sim/FailureReason.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import type { RunningDatabase } from '../../../read/FailureInternals.ts';
import { breaksCalls, namedCalls } from '../calls.ts';
import { brokenCacheUrl } from '../reasons/cacheUrl.ts';
import type { Clause } from '../reasons/Clause.ts';
import { ContainerPlaces, isInSecret } from '../reasons/ContainerPlaces.ts';
import { LOGIN_PARTS } from '../reasons/endClauses.ts';
import { clauseFor, faultWith } from '../reasons/explainEnding.ts';
import { invisibleIn, visiblePart } from '../reasons/invisibleIn.ts';
import type { Fault, Rule } from '../Rule.ts';
import { similarName } from '../similarName.ts';
import { referencesOf, unexpandedFaults } from '../unexpandedFaults.ts';
import { code } from '../wording.ts';
import type { TemplateContainer, WorkloadSubject } from '../WorkloadSubject.ts';
import { workloadSubjects } from '../WorkloadSubject.ts';
import { kubectlFor, kubectlName } from '../symptomOf.ts';

/** A database with its workload. Its replicas are alike, so the first running Pod represents them. */
interface Server extends RunningDatabase {
  readonly places: ContainerPlaces;
  readonly pod: Pod;
}

const CHECKS_LOGINS = /^(?:postgres|mysqld|mariadbd|redis-server)$/;

const runningPod = (w: WorkloadSubject) => w.pods.find((pod) => pod.status?.phase === 'Running');

function programOf({ evidence }: WorkloadSubject, pod: Pod, { container }: TemplateContainer) {
  const { main, model = main } = imageOf(evidence.baseImage(pod, container.image ?? ''));
  return model;
}

function serverIn(w: WorkloadSubject, port?: number): Server | undefined {
  const pod = runningPod(w);
  if (!pod || w.evidence.isReal) return undefined;
  if (!w.containers.some((c) => CHECKS_LOGINS.test(programOf(w, pod, c)))) return undefined;
  const first = w.evidence.socketsOf(pod).find(({ program }) => CHECKS_LOGINS.test(program));
  const database = w.evidence.failuresOn(pod)?.databaseIn(pod, port ?? first?.port ?? 0);
  const container = w.containers.find(({ name }) => name === database?.container);
  if (!database || !container) return undefined;
  // The verdict also depends on these, because any of them may create accounts.
  w.evidence.workloads(w.namespace);
  return { ...database, pod, places: new ContainerPlaces(w, container, database.env) };
}

/** Returns the variables with which a container has started. */
function startedWith({ container, workload }: ContainerPlaces, pod: Pod) {
  const { containerID } = statusNamed(pod.status, container.name!) ?? {};
  return workload.evidence.containerOf(pod, containerID)?.env ?? {};
}

/** Returns whether a ConfigMap or Secret has changed since a container read it, which `env-outdated` reports. */
function isOutdated(places: ContainerPlaces, pod: Pod, variable = ''): boolean {
  const now = places.setting(variable);
  return Boolean(now?.holder) && now!.text !== startedWith(places, pod)[variable];
}

/** Returns a command that asks for the password of a variable's account, and lists the databases. */
function loginCommand({ container: { image = '' } }: ContainerPlaces, variable: string): string {
  const [family, word] = variable.split('_');
  // PostgreSQL asks for no password on localhost.
  if (family === 'POSTGRES') return 'psql -h "$HOSTNAME" -U "${POSTGRES_USER:-postgres}" -l';
  const client = imageOf(image).main === 'mariadbd' ? 'mariadb' : 'mysql';
  const user = word === 'ROOT' || word === 'DATABASE' ? 'root' : `"$${family}_USER"`;
  return `${client} -u ${user} -p -e "show databases"`;
}

/** Returns the fault of a setting of the server itself. It is one problem for all of its clients. */
function serverFault({ places, pod }: Server, variable: string, words: Worded): Fault {
  const { key, name } = places.workload;
  const lead = { en: `**Logins to ${name} fail**`, ko: `**${name}에 로그인할 수 없습니다.**` };
  const at = places.variable(variable);
  return {
    ...faultWith(lead, { at, also: [places.entry(variable)], ...words }),
    at: key,
    symptom: kubectlFor(
      key,
      `exec -it ${kubectlName(key)} -c ${places.container.name}`,
      `sh -c '${loginCommand(places, variable)}'`,
    ),
    pods: [pod],
    breaks: [],
  };
}

function keptByData(server: Server, { variables }: Login, part: LoginPart): Fault {
  const [name, { en, ko }] = [code(variables[part]!), LOGIN_PARTS[part]];
  return serverFault(server, variables[part]!, {
    en: `its volume keeps the ${en} from its first start, and ${name} applies only to empty data. Restore the old value, or change it with SQL`,
    ko: `볼륨에는 처음 시작할 때의 ${ko}[이/가] 남아 있고, ${name}[은/는] 데이터가 비어 있을 때만 적용됩니다. 이전 값으로 되돌리거나 SQL로 바꾸세요`,
  });
}

function invisibleAt(places: ContainerPlaces, login: Login, part: LoginPart): Worded | undefined {
  const variable = login.variables[part] ?? '';
  return invisibleIn(login[part] ?? '', code(variable), isInSecret(places.variable(variable)));
}

/** Clients that get the very same characters can log in. */
function isShared({ workload: w }: ContainerPlaces, password: string): boolean {
  return workloadSubjects(w.evidence, w.namespace).some(
    (other) =>
      other.key !== w.key &&
      podTexts(w.evidence, w.namespace, other.spec).some(({ text }) => text === password),
  );
}

/** Tries the password of each account as its author would type it. */
function ownFaults(server: Server): readonly Fault[] {
  return server.stated.flatMap((login) => {
    const { password = '', variables } = login;
    if (isOutdated(server.places, server.pod, variables.password)) return [];
    if (server.judge(login)?.part === 'password') return keptByData(server, login, 'password');
    const invisible = invisibleAt(server.places, login, 'password');
    if (!invisible || !server.judge({ ...login, password: visiblePart(password) })) return [];
    if (!server.hasRejectedPassword && isShared(server.places, password)) return [];
    return serverFault(server, variables.password!, invisible);
  });
}

/** Blames a variable that the client ignores, if its name resembles the one that is missing. */
function unsetClause(client: ContainerPlaces, variable: string, part: LoginPart) {
  const names = client.texts.flatMap(({ how, where }) => (how === 'env' ? where : []));
  const other =
    variableFor(part, variable.replace(/[^_]*$/, ''), names) ?? similarName(variable, names);
  const [name, { en, ko }] = [code(variable), LOGIN_PARTS[part]];
  if (other === undefined)
    return {
      en: `${name} is not set, and the server rejects the default ${en}`,
      ko: `${name}[이/가] 없어 기본 ${ko}[을/를] 쓰는데 서버가 거부합니다`,
    };
  return {
    en: `it reads the ${en} from ${name}, and ignores ${code(other)}`,
    ko: `${ko}[은/는] ${name}에서 읽고, ${code(other)}[은/는] 무시합니다`,
    at: client.entry(other),
  };
}

function mismatch(
  client: ContainerPlaces,
  login: Login,
  part: LoginPart,
  theirs: string | undefined,
): Worded & Partial<Pick<Clause, 'at'>> {
  const variable = login.variables[part]!;
  const [name, { en, ko }] = [code(variable), LOGIN_PARTS[part]];
  if (!client.setting(variable) && !client.setting(`${variable}_FILE`))
    return unsetClause(client, variable, part);
  const path = client.setting(`${variable}_FILE`)?.text;
  if (path && login[part] === '' && !client.file(path))
    return {
      en: `${code(`${variable}_FILE`)} must be the path of a mounted file`,
      ko: `${code(`${variable}_FILE`)}에는 마운트된 파일의 경로를 적어야 합니다`,
      at: client.entry(`${variable}_FILE`),
    };
  if (theirs === undefined && login[part] === '')
    return { en: `${name} has no ${en}`, ko: `${name}에 ${ko}[이/가] 없습니다` };
  return theirs === undefined
    ? {
        en: `the server rejects the ${en} in ${name}`,
        ko: `서버가 ${name}의 ${ko}[을/를] 거부합니다`,
      }
    : {
        en: `the ${en} in ${name} does not match the server's ${code(theirs)}`,
        ko: `${name}의 ${ko}[이/가] 서버의 ${code(theirs)} 값과 다릅니다`,
      };
}

function clientFault(client: ContainerPlaces, pod: Pod, login: Login, server: Server): Fault | [] {
  const { part, expected } = server.judge(login) ?? {};
  if (!part) return [];
  const own = server.stated.find(({ user }) => user === login.user);
  // The password of another account explains nothing.
  const account = part === 'password' ? own : (own ?? server.stated.at(-1));
  const [mine, theirs] = [login.variables[part], account?.variables[part]];
  if (isOutdated(client, pod, mine) || isOutdated(server.places, server.pod, theirs)) return [];
  if (account && account[part] === login[part]) return keptByData(server, account, part);
  const looksSame =
    visiblePart(login[part] ?? '') === visiblePart(expected ?? account?.[part] ?? '');
  const atServer = looksSame && account && invisibleAt(server.places, account, part);
  if (atServer) return serverFault(server, theirs!, atServer);
  // The server creates a database only if its variables ask for one.
  const isUncreated = theirs && part === 'database' && !account?.database;
  if (isUncreated) {
    const { at, ...words } = clauseFor(server.places, {
      is: 'variableMissing',
      variables: [theirs],
    });
    return { ...serverFault(server, theirs, words), ...at };
  }
  const words =
    (looksSame && invisibleAt(client, login, part)) || mismatch(client, login, part, theirs);
  const [from, to] = [client.workload.name, server.places.workload.name];
  const lead = {
    en: `**${from} cannot log in to ${to}**`,
    ko: `**${from}[이/가] ${to}에 로그인할 수 없습니다.**`,
  };
  const ofServer = theirs
    ? [server.places.variable(theirs), server.places.entry(theirs)]
    : [server.places.mention(expected ?? '')];
  const clause = { at: client.variable(mine), ...words, also: [client.entry(mine), ...ofServer] };
  return {
    ...faultWith(lead, clause),
    pods: client.workload.pods,
    dependsOn: [
      ...(login[part]?.includes('$(') ? [referencesOf(client.workload)] : []),
      ...((expected ?? account?.[part])?.includes('$(')
        ? [referencesOf(server.places.workload)]
        : []),
    ],
    ...breaksCalls(client.workload),
  };
}

function clientFaults(w: WorkloadSubject): readonly Fault[] {
  const pod = runningPod(w);
  if (!pod) return [];
  return namedCalls(w).flatMap(({ named: { how, where, container, calledPort }, service }) => {
    if (how !== 'env' || calledPort === 0) return [];
    return service.workloads.flatMap((callee) => {
      const server = serverIn(callee, calledPort);
      const login = server && w.evidence.failuresOn(pod)?.loginOf(pod, container, where);
      const own = w.containers.find(({ name }) => name === container)!;
      return login ? clientFault(new ContainerPlaces(w, own), pod, login, server) : [];
    });
  });
}

/** podinfo stays ready although it cannot read the URL of its cache. */
function cacheFaults(w: WorkloadSubject): readonly Fault[] {
  const pod = runningPod(w);
  if (!pod || w.evidence.isReal) return [];
  const lead = {
    en: `**${w.name} cannot log in to Redis**`,
    ko: `**${w.name}[이/가] Redis에 로그인할 수 없습니다.**`,
  };
  return w.containers.flatMap((container) => {
    if (programOf(w, pod, container) !== 'podinfo') return [];
    const places = new ContainerPlaces(w, container);
    const broken = brokenCacheUrl(places, startedWith(places, pod));
    if (!broken || isOutdated(places, pod, broken.variable)) return [];
    return { ...faultWith(lead, broken.clause), pods: w.pods, ...breaksCalls(w) };
  });
}

/** A login keeps a `$(NAME)`, or a database would reject it. Its own code decides, before any login is attempted. */
export const loginFails: Rule<'workload'> = {
  id: 'login-fails',
  of: 'workload',
  find(w) {
    const server = serverIn(w);
    const rejected = [...(server ? ownFaults(server) : []), ...clientFaults(w), ...cacheFaults(w)];
    return [...unexpandedFaults(w, 'login'), ...rejected];
  },
};
