import { imageNameError } from '../../../engine/runtime/images/imageName.ts';
import { lookUpImage } from '../../../engine/runtime/images/registry.ts';
import { absolutePath } from '../../../engine/shell/paths.ts';
import { isIP } from '../../../engine/go/ip.ts';
import { ComposeError } from '../Conversion.ts';
import type { Item } from '../read/Item.ts';
import { quoted } from '../read/quoted.ts';
import { commandWords, environmentOf, unexpanded } from './environment.ts';
import { withServiceNames } from './hosts.ts';
import type { Mount } from './mounts.ts';
import { mountsOf } from './mounts.ts';
import type { Port } from './ports.ts';
import type { Member, Project } from './Project.ts';
import { resourcesOf } from './resources.ts';

const PULL_POLICIES = new Map([
  ['always', 'Always'],
  ['never', 'Never'],
  ['missing', 'IfNotPresent'],
  ['if_not_present', 'IfNotPresent'],
]);

const HOST_NAME = /^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/;

/** Returns the folder that a service builds, if it has no other settings for that. */
function buildOf({ item }: Member): string | undefined {
  const build = item.get('build');
  const [only, ...more] = build?.isMap ? build.children : [build];
  const isPlain = only === build || (only?.key === 'context' && more.length === 0);
  if (!isPlain || typeof only?.value !== 'string') return undefined;
  return absolutePath('/project', only.path(only.value));
}

function imageFor({ file, members }: Project, member: Member): string {
  const { item } = member;
  const built = buildOf(member);
  // Services that build the same folder have one image.
  const { name } =
    members.find((m) => built !== undefined && !m.item.get('image') && buildOf(m) === built) ??
    member;
  const [given, build] = [item.get('image'), item.get('build')];
  if (!given && !build)
    throw new ComposeError(item.line, {
      en: `${quoted(item.key)} needs \`image\` or \`build\`.`,
      ko: `${quoted(item.key)}에는 \`image\` 또는 \`build\` 키가 필요합니다.`,
    });
  // A service called nginx does not build the official image.
  const own = [`${name}:dev`, `my-${name}:dev`].find((n) => lookUpImage(n).kind === 'standIn');
  const image = given?.text() ?? own ?? 'my-image:dev';
  if (image.length > 255 || imageNameError(image) !== undefined)
    given!.refuse({ en: 'a valid image name', ko: '이미지 이름' });
  if (build) {
    const isPlayed = lookUpImage(image).kind === 'standIn';
    file.leftOut(build, {
      en: `**build is left out:** Kubernetes does not build images. The manifest uses ${quoted(image)}${isPlayed ? ', which runs as a stand-in here' : ''}.`,
      ko: `**build는 빠집니다.** 쿠버네티스는 이미지를 빌드하지 않습니다. 매니페스트에는 ${quoted(image)}[을/를] 적습니다.${isPlayed ? ' 여기서는 대체 프로그램이 실행됩니다.' : ''}`,
    });
  }
  return image;
}

/** Returns a health check as a readiness probe: Compose restarts no unhealthy container either. */
function probeOf(project: Project, by: Member, mounts: readonly Mount[]): object | undefined {
  const check = by.item.get('healthcheck');
  if (!check) return undefined;
  const test = check.get('test');
  const [mode, ...words] = test?.isList
    ? test.list().map((w) => w.text())
    : ['CMD-SHELL', test?.text() ?? ''];
  if (check.get('disable')?.flag() || mode === 'NONE') return void check.done();
  if (!test) {
    project.file.leftOut(check, {
      en: '**healthcheck is left out:** Kubernetes ignores health checks that are built into an image. Add a `test` to get a readiness probe.',
      ko: '**healthcheck는 빠집니다.** 쿠버네티스는 이미지에 내장된 헬스 체크를 실행하지 않습니다. readiness 프로브로 변환하려면 `test` 키를 추가하세요.',
    });
    return undefined;
  }
  if (words.length === 0 || (mode !== 'CMD' && mode !== 'CMD-SHELL'))
    test.refuse({
      en: 'a list that begins with CMD or CMD-SHELL',
      ko: 'CMD나 CMD-SHELL로 시작하는 목록',
    });
  const paths = words.join(' ').split(/[\s"']+/);
  const lost = mounts.find(
    (m) => !m.source && paths.some((p) => `${p}/`.startsWith(`${m.mountPath}/`)),
  );
  if (lost) {
    project.file.leftOut(check, {
      en: `**healthcheck is left out:** it depends on the bind mount ${quoted(lost.mountPath)}, which could not be converted.`,
      ko: `**healthcheck는 빠집니다.** 바인드 마운트 ${quoted(lost.mountPath)}[이/가] 필요하기 때문입니다.`,
    });
    return undefined;
  }
  const command = (mode === 'CMD' ? words : ['sh', '-c', words.join(' ')]).map((word, i, all) =>
    unexpanded(
      withServiceNames(project, word, { by, at: test, isProbe: true, before: all[i - 1] }),
    ),
  );
  return {
    exec: { command },
    periodSeconds: check.get('interval')?.seconds() || 30,
    timeoutSeconds: check.get('timeout')?.seconds() || 30,
    failureThreshold: check.get('retries')?.count() || undefined,
  };
}

function userOf({ file }: Project, item: Item | undefined): object {
  if (!item) return {};
  const ids = item
    .text()
    .split(':')
    .map((id) => (id === 'root' ? '0' : id));
  if (ids.length <= 2 && ids.every((id) => /^\d{1,9}$/.test(id)))
    return { runAsUser: Number(ids[0]), runAsGroup: ids[1] && Number(ids[1]) };
  file.leftOut(item, {
    en: '**user is left out:** `runAsUser` requires a numeric user ID. Replace the name with its ID.',
    ko: '**user는 빠집니다.** `runAsUser`에는 이름이 아니라 숫자를 적어야 합니다.',
  });
  return {};
}

function securityOf(project: Project, service: Item): object | undefined {
  const [add, drop] = ['cap_add', 'cap_drop'].map((key) =>
    service
      .get(key)
      ?.list()
      .map((name) => name.text().replace(/^CAP_/, '')),
  );
  const context = {
    ...userOf(project, service.get('user')),
    privileged: service.get('privileged')?.flag() || undefined,
    readOnlyRootFilesystem: service.get('read_only')?.flag() || undefined,
    capabilities: (add ?? drop) && { add, drop },
  };
  return Object.values(context).some((value) => value !== undefined) ? context : undefined;
}

function hostAliasesOf({ file }: Project, service: Item): readonly object[] {
  const hosts = service.get('extra_hosts');
  return ((hosts?.isMap ? hosts.entries() : hosts?.list()) ?? []).flatMap((at) => {
    const entry = hosts!.isMap ? `${at.key}=${at.isList ? '' : at.text()}` : at.text();
    const [, host = '', ip = ''] = /^([^=:]*)[=:]\[?(.*?)\]?$/.exec(entry.toLowerCase()) ?? [];
    if (isIP(ip) && host.length < 254 && host.split('.').every((label) => HOST_NAME.test(label)))
      return [{ ip, hostnames: [host] }];
    file.leftOut(at, {
      en: '**This host is left out:** `hostAliases` requires a valid DNS name and a single IP address.',
      ko: '**이 호스트는 빠집니다.** `hostAliases`에는 DNS 이름과 IP 주소 하나가 필요합니다.',
    });
    return [];
  });
}

/** A service's Pod, which is complete once the services that call it are known. */
interface PodPlan {
  /** Its image, unless a setting can move that image's ports. */
  readonly usualImage: string | undefined;
  readonly spec: (ports: readonly Port[]) => object;
}

/** Reads all that a service says about its container and its Pod. */
export function planPod(project: Project, member: Member): PodPlan {
  const { item, name } = member;
  const image = imageFor(project, member);
  const [command, args] = ['entrypoint', 'command'].map((key) => {
    const written = item.get(key);
    const words = written && commandWords(project, member, written).map(unexpanded);
    return words?.length === 1 && words[0] === '' ? [] : words;
  });
  const mounts = mountsOf(project, member);
  const kept = mounts.filter((mount) => mount.source);
  const policy = item.get('pull_policy');
  const pulls = PULL_POLICIES.get(typeof policy?.value === 'string' ? policy.value : '');
  if (pulls) policy!.done();
  const rest = {
    workingDir: item.get('working_dir')?.text(),
    ...environmentOf(project, member),
    readinessProbe: probeOf(project, member, mounts),
    resources: resourcesOf(project.file, item),
    securityContext: securityOf(project, item),
    stdin: item.get('stdin_open')?.flag() || undefined,
    tty: item.get('tty')?.flag() || undefined,
    volumeMounts: kept.map(({ name, mountPath, subPath, readOnly }) => ({
      name,
      mountPath,
      subPath,
      readOnly,
    })),
  };
  const hostname = item.get('hostname')?.text();
  const pod = {
    hostname: HOST_NAME.test(hostname ?? '') ? hostname : undefined,
    hostAliases: hostAliasesOf(project, item),
    terminationGracePeriodSeconds: item.get('stop_grace_period')?.seconds(),
    // A Service db would set DB_PORT=tcp://… in every container, which many programs misread.
    enableServiceLinks: false,
    // The token's folder lies in /run/secrets, and a container of Compose has none.
    automountServiceAccountToken: kept.some((m) =>
      /^(?:\/var)?\/run(?:\/secrets)?$/.test(m.mountPath),
    )
      ? false
      : undefined,
  };
  // An empty entrypoint removes the image's own.
  const program = command?.length === 0 ? { command: args } : { command, args };
  const movesPorts = command !== undefined || /port|listen|\.conf/i.test(args?.join() ?? '');
  return {
    usualImage: movesPorts ? undefined : image,
    spec: (ports) => ({
      ...pod,
      containers: [
        {
          name,
          image,
          imagePullPolicy: pulls,
          ...program,
          ports: ports.map(({ port, protocol }) => ({ containerPort: port, protocol })),
          ...rest,
        },
      ],
      volumes: [...new Map(kept.map((m) => [m.name, { name: m.name, ...m.source }])).values()],
    }),
  };
}
