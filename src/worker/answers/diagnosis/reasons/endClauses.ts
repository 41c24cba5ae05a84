import { isMistyped } from '../../../../engine/api/helpers/isSlip.ts';
import { STAND_IN_ANNOTATION, standInKey } from '../../../../engine/api/core/pod/standIn.ts';
import { templateOf } from '../../../../engine/api/helpers/podTemplate.ts';
import {
  OLD_POSTGRES_DATA,
  POSTGRES_HOME,
} from '../../../../engine/runtime/images/databaseVersions.ts';
import { baseName } from '../../../../engine/shell/paths.ts';
import type { ExitReasons, KillReasons, LoginPart } from '../../../../engine/sim/FailureReason.ts';
import type { ObjectField, Worded } from '../../../../protocol/problems.ts';
import { setField } from '../actions.ts';
import { similarName } from '../similarName.ts';
import { code } from '../wording.ts';
import type { Clause, Clauses } from './Clause.ts';
import { invisibleClause } from './Clause.ts';
import type { ContainerPlaces } from './ContainerPlaces.ts';
import { isInSecret } from './ContainerPlaces.ts';
import { lockClause } from './lockClause.ts';
import { fileFailed } from './fileClauses.ts';
import { invisibleIn } from './invisibleIn.ts';
import { variableRefused } from './variableRefused.ts';

/** What a server rejects in a login. */
export const LOGIN_PARTS: Readonly<Record<LoginPart, Worded>> = {
  user: { en: 'user name', ko: '사용자 이름' },
  password: { en: 'password', ko: '비밀번호' },
  database: { en: 'database name', ko: '데이터베이스 이름' },
};

function variableMissing(
  p: ContainerPlaces,
  { variables }: ExitReasons['variableMissing'],
): Clause {
  const declared = variables.find((name) => p.container.env?.some((entry) => entry.name === name));
  const wanted = declared ?? variables[0]!;
  const name = code(wanted);
  if (declared) {
    const { secretKeyRef, configMapKeyRef } =
      p.container.env!.findLast((entry) => entry.name === declared)!.valueFrom ?? {};
    const ref = secretKeyRef ?? configMapKeyRef;
    const key = ref && {
      object: p.workload.keyOf(secretKeyRef ? 'Secret' : 'ConfigMap', ref.name),
      field: ['data', ref.key!],
    };
    return {
      at: key && !ref.optional ? key : p.entry(declared),
      also: [key, p.entry(declared)],
      en: `it needs a value for ${name}, which is empty`,
      ko: `필수 환경 변수 ${name}의 값이 비어 있습니다`,
    };
  }
  const [en, ko] = [`it needs the variable ${name}`, `환경 변수 ${name}[이/가] 필요합니다`];
  const meant = similarName(
    wanted,
    p.texts.flatMap(({ how, where }) => (how === 'env' ? where : [])),
  );
  if (meant === undefined) return { at: p.entry(wanted), en, ko };
  // A name that differs more may be another setting, as MYSQL_PASSWORD is beside MYSQL_ROOT_PASSWORD.
  const isSlip = wanted.startsWith(meant.toUpperCase()) || isMistyped(meant, wanted);
  return {
    at: p.entry(meant),
    action: isSlip ? p.rename(meant, wanted) : undefined,
    also: [p.variable(meant)],
    en: `${en}, but has ${code(meant)}`,
    ko: `${ko}. 지금은 ${code(meant)}[이/가] 있습니다`,
  };
}

function configInvalid(
  p: ContainerPlaces,
  { at: place, detail }: ExitReasons['configInvalid'],
): Clause {
  const [, path = '', line] = /^(.*?)(?::(\d+))?$/s.exec(place)!;
  const at = p.file(path, Number(line ?? 0)) ?? p.mount(path)?.at() ?? p.command;
  const name = p.quote(baseName(path) + (line ? `:${line}` : ''));
  const invisible = invisibleIn(detail, name);
  if (invisible) return { at, ...invisible };
  // The server's message quotes words of the file.
  const isSecret =
    isInSecret(at) || detail.split('"').some((word, i) => i % 2 === 1 && p.mayBeSecret(word));
  const why = isSecret ? '' : ` (${code(detail)})`;
  return {
    at,
    also: [p.mount(path)?.at()],
    en: `its configuration is invalid at ${name}${why}`,
    ko: `${name}의 설정이 잘못되었습니다${why}`,
  };
}

function oldDataPath(p: ContainerPlaces): Clause {
  const at = p.mount(OLD_POSTGRES_DATA)?.at('mountPath');
  const button = { en: 'Change the path', ko: '경로 바꾸기' };
  const isFixable = at && p.workload.replacesPods && !p.mount(POSTGRES_HOME);
  return {
    at: at ?? p.own('volumeMounts'),
    also: [p.own('image')],
    en: `PostgreSQL 18 and later reject the old volume path. Mount the volume at ${code(POSTGRES_HOME)}`,
    ko: `PostgreSQL 18부터는 예전 볼륨 경로를 거부합니다. ${code(POSTGRES_HOME)}에 마운트하세요`,
    action: isFixable ? setField(button, at.object, at.field, POSTGRES_HOME) : undefined,
  };
}

function loginRejected(
  p: ContainerPlaces,
  { part, variable }: ExitReasons['loginRejected'],
): Clause {
  const { en, ko } = LOGIN_PARTS[part];
  const value = p.setting(variable);
  if (!value)
    return {
      at: p.command,
      en: `the database rejects its ${en}`,
      ko: `데이터베이스가 ${ko}[을/를] 거부합니다`,
    };
  const [at, name] = [p.variable(variable), code(value.where)];
  return {
    at,
    also: [p.entry(variable)],
    ...(invisibleIn(value.text, name, isInSecret(at)) ?? {
      en: `the database rejects the ${en} in ${name}`,
      ko: `데이터베이스가 ${name}의 ${ko}[을/를] 거부합니다`,
    }),
  };
}

function description(p: ContainerPlaces): ObjectField {
  const { key, field, object } = p.workload;
  const annotations = templateOf(object)?.metadata?.annotations ?? {};
  const name = [standInKey(p.container.name!), STAND_IN_ANNOTATION].find((n) => n in annotations);
  return name
    ? { object: key, field: [...field.slice(0, -1), 'metadata', 'annotations', name] }
    : p.own('image');
}

const written = (p: ContainerPlaces, word: string | number) => p.mention(String(word)) ?? p.command;
const mounted = (p: ContainerPlaces, path: string) => p.mount(path)?.at() ?? p.command;

/** Why a program ends or is killed, in words. */
export const END_CLAUSES: Clauses<ExitReasons & KillReasons> = {
  exited: (p) => ({
    at: p.command,
    en: 'its program ends with an error',
    ko: '프로그램이 오류로 끝납니다',
  }),
  finished: (p) => ({
    at: p.command,
    en: 'its command finishes instead of staying in the foreground',
    ko: '명령이 포그라운드에서 계속 실행되지 않고 끝납니다',
  }),
  daemonized: (p) => ({
    at: p.command,
    en: 'its server moves to the background, which ends the container',
    ko: '서버가 백그라운드로 전환되어 컨테이너가 끝납니다',
  }),
  described: (p) => ({
    at: description(p),
    en: 'its image is described as exiting',
    ko: '종료하도록 동작이 지정된 이미지입니다',
  }),
  descriptionInvalid: (p) => ({
    at: description(p),
    en: 'the annotation that describes its program is invalid',
    ko: '프로그램의 동작을 지정한 어노테이션이 잘못되었습니다',
  }),
  notModelled: (p) => ({
    at: p.command,
    en: 'it needs something that Kubarium does not simulate',
    ko: 'Kubarium이 시뮬레이션하지 않는 기능이 필요합니다',
  }),
  variableMissing,
  variableDoubled: (p, { variable }) => {
    const [own, file] = [code(variable), code(`${variable}_FILE`)];
    return {
      at: p.entry(variable),
      also: [p.entry(`${variable}_FILE`)],
      en: `only one of ${own} and ${file} may be set`,
      ko: `${own}, ${file} 중 하나만 지정해야 합니다`,
    };
  },
  variableRefused,
  variablesConflict: (p, { variable, other }) => ({
    at: p.entry(variable),
    also: [p.entry(other)],
    en: `it does not start while both ${code(variable)} and ${code(other)} are set. Remove one of them`,
    ko: `${code(variable)}[과/와] ${code(other)}[이/가] 함께 있으면 시작하지 않습니다. 둘 중 하나를 지우세요`,
  }),
  hashInvalid: (p, { variable }) => {
    const [own, plain] = [code(variable), code(variable.replace(/_HASH$/, ''))];
    return {
      at: p.entry(variable),
      en: `${own} takes the hash of a password. For the password itself, use ${plain}`,
      ko: `${own}에는 비밀번호의 해시를 적어야 합니다. 비밀번호 자체는 ${plain}에 적으세요`,
    };
  },
  userReserved: (p, { variable }) => ({
    at: p.variable(variable),
    also: [p.entry(variable)],
    en: `${code(variable)} must name a new user, not the administrator`,
    ko: `${code(variable)}에는 관리자가 아닌 새 사용자를 지정해야 합니다`,
  }),
  argumentInvalid: (p, { argument }) =>
    argument
      ? (invisibleClause(p, argument) ?? {
          at: written(p, argument),
          also: [p.own('image')],
          en: `its program does not accept ${p.quote(argument)}`,
          ko: `프로그램이 ${p.quote(argument)} 인자를 받지 않습니다`,
        })
      : {
          at: p.container.args ? p.own('args') : p.command,
          en: 'its program rejects its arguments',
          ko: '프로그램이 인자를 거부합니다',
        },
  addressInvalid: (p, { address }) =>
    invisibleClause(p, address) ?? {
      at: written(p, address.replace(/^:/, '')),
      en: `${p.quote(address)} is not a valid port or address`,
      ko: `${p.quote(address)}[은/는] 올바른 포트나 주소가 아닙니다`,
    },
  addressUnexpanded: (p, { address }) => ({
    at: written(p, address),
    en: `only a shell expands ${p.quote(address)}. Run the command with \`sh -c\``,
    ko: `${p.quote(address)}[은/는] 셸에서만 치환됩니다. \`sh -c\`로 실행하세요`,
  }),
  addressForeign: (p, { address }) => ({
    at: written(p, address),
    en: `it cannot listen on ${p.quote(address)}, which is not an address of its Pod`,
    ko: `${p.quote(address)}[은/는] Pod의 주소가 아니어서 리슨할 수 없습니다`,
  }),
  portInUse: (p, { port }) =>
    p.workload.spec.hostNetwork
      ? {
          at: p.ofPod('hostNetwork'),
          en: `port ${p.quote(port)} is in use on its node`,
          ko: `노드에서 ${p.quote(port)} 포트를 이미 사용 중입니다`,
        }
      : {
          at: written(p, port),
          en: `port ${p.quote(port)} is in use, and a Pod's containers share their ports`,
          ko: `${p.quote(port)} 포트를 이미 사용 중입니다. Pod의 컨테이너는 포트를 공유합니다`,
        },
  fileFailed,
  configInvalid,
  upstreamUnknown: (p, { host }) => ({
    at: written(p, host),
    en: `its upstream ${p.quote(host)} does not resolve when it starts`,
    ko: `시작할 때 업스트림 ${p.quote(host)}의 주소를 찾지 못합니다`,
  }),
  scriptInvalid: (p, { path, hasCarriageReturns }) => {
    const name = path ? p.quote(path) : code(p.container.args ? 'args' : 'command');
    return {
      at: p.file(path) ?? p.command,
      also: [p.container.args && p.own('args')],
      ...(hasCarriageReturns
        ? invisibleIn('\r', name)!
        : { en: `the shell stops at an error in ${name}`, ko: `${name}의 오류로 셸이 중단됩니다` }),
    };
  },
  packageScriptMissing: (p, { name }) => ({
    at: written(p, name),
    en: `\`package.json\` has no script ${p.quote(name)}`,
    ko: `\`package.json\`에 ${p.quote(name)} 스크립트가 없습니다`,
  }),
  dataNotOwned: (p, { path }) => ({
    at: p.security('runAsUser') ?? mounted(p, path),
    also: [mounted(p, path), p.entry('PGDATA')],
    en: 'its user must own the data directory. Set `PGDATA` to a subdirectory of a volume that it can write to',
    ko: '실행 사용자가 데이터 디렉터리의 소유자여야 합니다. `PGDATA`를 쓰기 가능한 볼륨의 하위 디렉터리로 지정하세요',
  }),
  dataNotEmpty: (p, { path }) => ({
    at: mounted(p, path),
    en: 'a new database needs an empty directory, without even `lost+found`. Mount a `subPath` of the volume',
    ko: '새 데이터베이스에는 `lost+found`도 없는 빈 디렉터리가 필요합니다. 볼륨을 `subPath`로 마운트하세요',
  }),
  dataUnreadable: (p, { path }) => ({
    at: p.file(path) ?? mounted(p, path),
    en: `${p.quote(path)} is not in the format that it expects`,
    ko: `${p.quote(path)}의 형식이 올바르지 않습니다`,
  }),
  dataOfOtherVersion: (p, { path }) => ({
    at: p.own('image'),
    also: [mounted(p, path)],
    en: 'its volume has the data of another major version. Use that version, or migrate the data',
    ko: '볼륨에 다른 메이저 버전의 데이터가 있습니다. 그 버전을 쓰거나 데이터를 마이그레이션하세요',
  }),
  dataLocked: lockClause,
  oldDataPath,
  entryPointSkipped: (p) => ({
    at: p.command,
    en: "its command skips the database's setup script. Pass only the server's options, in `args`",
    ko: '명령이 데이터베이스 초기화 스크립트를 건너뜁니다. `args`에 서버 옵션만 지정하세요',
  }),
  cannotSwitchUser: (p) => ({
    at: p.own('securityContext', 'capabilities'),
    en: 'it needs `SETUID` and `SETGID` to switch users. Add them, or set `runAsUser`',
    ko: '사용자를 전환하려면 `SETUID`와 `SETGID`가 필요합니다. 둘을 추가하거나 `runAsUser`를 지정하세요',
  }),
  cannotChown: (p) => ({
    at: p.own('securityContext', 'capabilities'),
    also: [p.own('image')],
    en: 'as root, nginx needs `CHOWN`, `SETUID`, and `SETGID`. Add them, or use `nginxinc/nginx-unprivileged`',
    ko: 'root로 실행하는 nginx에는 `CHOWN`, `SETUID`, `SETGID`가 필요합니다. 셋을 추가하거나 `nginxinc/nginx-unprivileged`를 쓰세요',
  }),
  serverNotRunning: (p) => ({
    at: p.command,
    en: 'its command needs a server that is not running in the container',
    ko: '명령에 필요한 서버가 컨테이너에서 실행 중이 아닙니다',
  }),
  apiRequestFailed: (p) => ({
    at: p.ofPod('serviceAccountName'),
    en: 'its request to the API server fails',
    ko: 'API 서버에 보낸 요청이 실패합니다',
  }),
  loginRejected,
  probeFailed: (p, { probe }) => ({
    at: p.own(`${probe}Probe`),
    en: `its ${probe} probe fails, so the kubelet stops it`,
    ko: `${probe} 프로브가 실패해 kubelet이 중지합니다`,
  }),
  hookFailed: (p) => ({
    at: p.own('lifecycle', 'postStart'),
    en: 'its `postStart` hook fails, so the kubelet stops it',
    ko: '`postStart` 훅이 실패해 kubelet이 중지합니다',
  }),
  outOfMemory: (p, { of }) =>
    of === 'node'
      ? {
          at: p.own('resources'),
          en: 'its node runs out of memory',
          ko: '노드의 메모리가 부족합니다',
        }
      : {
          at: of === 'pod' ? p.ofPod('resources', 'limits', 'memory') : p.limit('memory'),
          en: 'it exceeds its memory limit',
          ko: '메모리 한도를 넘습니다',
        },
};
