import type { PodTemplate } from '../../engine/api/helpers/podTemplate.ts';
import { templateOf, templatePath } from '../../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { CACHE_VARIABLE, WORDPRESS_HOST } from '../../engine/runtime/calls/knownClients.ts';
import type { Mention } from '../../engine/runtime/calls/mentions.ts';
import { isLocalhost, mayBeCalled, mentionsOf } from '../../engine/runtime/calls/mentions.ts';
import type { ObjectReader } from '../../engine/runtime/calls/ObjectLookup.ts';
import type { PodText } from '../../engine/runtime/calls/podTexts.ts';
import { podTexts } from '../../engine/runtime/calls/podTexts.ts';
import { isServerPort, serverPort } from '../../engine/runtime/calls/protocols.ts';
import { SERVICE_SUFFIX, serviceNamed } from '../../engine/runtime/calls/serviceNamed.ts';
import { unexpandedIn } from '../../engine/runtime/calls/unexpanded.ts';
import { urlFlaw } from '../../engine/runtime/calls/urlFlaw.ts';
import { isUtf8 } from '../../engine/go/bytes.ts';
import { josa } from '../../protocol/josa.ts';
import { literal } from '../../protocol/markup.ts';
import type { FieldNote, Worded } from '../../protocol/problems.ts';

const code = (text: string): string => `\`${literal(text.slice(0, 80))}\``;

const isSecret = ({ holder }: Pick<PodText, 'holder'>): boolean => holder.startsWith('Secret/');

/** These frameworks also run code on the server. */
const ALSO_ON_SERVER = /^(?:NEXT|NUXT)_/;

/** The usual ports of web servers without TLS. */
const PLAIN_PORTS = new Set([80, 3000, 5000, 8000, 8080]);

const containerOf = ({ spec }: PodTemplate, { container }: Pick<PodText, 'container'>) =>
  [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].find(
    ({ name }) => name === container,
  );

/** Returns whether a host has the form of a Service's name. That Service may be in the cluster without being in a file. */
function isServiceName({ host, certain }: Mention): boolean {
  return SERVICE_SUFFIX.test(host) || (certain && /^[a-z\d-]+$/.test(host) && !isLocalhost(host));
}

function forBrowser({ where }: Mention): Worded {
  const name = code(where);
  if (ALSO_ON_SERVER.test(where))
    return {
      en: `${name} names a Service, which works only in server code. A visitor’s browser cannot resolve that name.`,
      ko: `${name}에 적힌 Service 이름은 서버 코드에서만 쓸 수 있습니다. 방문자의 브라우저는 이 이름을 찾지 못합니다.`,
    };
  return {
    en: `${name} is meant for a visitor’s browser, which cannot resolve the name of a Service. Use a path such as \`/api\`, and route it with an Ingress or a proxy. The value is usually fixed when the image is built.`,
    ko: `${name}[은/는] 방문자의 브라우저에서 쓰이는데, 브라우저는 Service 이름을 찾지 못합니다. \`/api\` 같은 경로를 쓰고 Ingress나 프록시로 연결하세요. 이 값은 보통 이미지를 빌드할 때 정해집니다.`,
  };
}

/** A shared ConfigMap has variables for other containers too, and `$(NAME)` may pass one on. */
function ignored(m: Mention, template: PodTemplate, all: readonly Mention[]): Worded | undefined {
  const own = containerOf(template, m);
  const isSetHere = own?.env?.some(({ name }) => name === m.where);
  const isPassedOn = JSON.stringify(own ?? '').includes(`$(${m.where})`);
  if (!isSetHere || isPassedOn || all.some(({ misread }) => misread)) return undefined;
  const [image, name] = [code(own!.image ?? ''), code(m.where)];
  return {
    en: `${image} does not read ${name}. Look up the variable’s name in the image’s documentation.`,
    ko: `${image} 이미지는 ${name}[을/를] 읽지 않습니다. 이미지 문서에서 변수 이름을 확인하세요.`,
  };
}

/** A server may name itself, and a container without ports may listen on any. */
function ownPod(m: Mention, template: PodTemplate): Worded | undefined {
  const { image = '', ports = [] } = containerOf(template, m) ?? {};
  const isServer =
    isServerPort(m.port || serverPort(m.where)) || /(?:^|_)(?:db|database)_/i.test(m.where);
  const isOtherPort = ports.length > 0 && m.port > 443;
  const isBeside = template.spec?.containers?.every(({ name }) => name !== m.container);
  if (!(isServer || isOtherPort) || isBeside || serverPort(image) > 0 || !mayBeCalled(m.where))
    return undefined;
  const name = code(m.where);
  return {
    en: `The host in ${name} is the Pod itself, which has no other container. To reach another Pod, use the name of its Service.`,
    ko: `${name}에 적힌 호스트는 Pod 자신인데, 이 Pod에는 다른 컨테이너가 없습니다. 다른 Pod에 연결하려면 그 Service의 이름을 적으세요.`,
  };
}

function plainPort({ scheme, port, where }: Mention): Worded | undefined {
  if (scheme !== 'https' || !PLAIN_PORTS.has(port)) return undefined;
  const name = code(where);
  return {
    en: `${name} uses \`https\` on a port that usually serves plain HTTP. A Service does not add TLS, so use \`http\` unless the server has a certificate.`,
    ko: `${name}[은/는] 보통 평문 HTTP를 받는 포트에 \`https\`로 연결합니다. Service는 TLS를 처리하지 않으므로, 서버에 인증서가 없다면 \`http\`를 쓰세요.`,
  };
}

/** Spring resolves the variables that its container has. */
function shellReference(t: PodText, template: PodTemplate): Worded | undefined {
  const asReferences = t.text.replaceAll('$(', '(').replace(/\$\{(\w+)\}/g, '$($1)');
  const { env = [], envFrom } = containerOf(template, t) ?? {};
  const isSpring = t.where.startsWith('SPRING_') || /^(?:jdbc|r2dbc):/.test(t.text);
  const variable = unexpandedIn({ env: { [t.where]: asReferences }, command: [], args: [] })
    .flatMap((found) => /^\$\((.*)\)$/.exec(found.literal)?.[1] ?? [])
    .find((one) => !isSpring || !(envFrom || env.some(({ name }) => name === one)));
  if (variable === undefined) return undefined;
  const shown = isSecret(t) ? 'NAME' : variable;
  const [name, typed, meant] = [t.where, `\${${shown}}`, `$(${shown})`].map(code);
  return {
    en: `${name} keeps ${typed} as text, unless the program replaces it. Kubernetes expands only ${meant}, in a \`value\` under \`env\` that comes after that variable.`,
    ko: `프로그램이 직접 바꾸지 않으면 ${name}의 ${typed} 부분은 글자 그대로 남습니다. 쿠버네티스는 \`env\`에서 그 변수보다 뒤에 나오는 \`value\`의 ${meant} 형식만 값으로 바꿉니다.`,
  };
}

function invalidUrl({ where, text }: PodText, all: readonly PodText[]): Worded | undefined {
  // These have problems of their own.
  const flaw = where === CACHE_VARIABLE || where === WORDPRESS_HOST ? undefined : urlFlaw(text);
  const name = code(where);
  if (flaw?.is !== 'password')
    return (
      flaw &&
      {
        quotes: {
          en: `The quotes around the URL in ${name} are part of its value. Remove them.`,
          ko: `${name}의 URL을 감싼 따옴표까지 값에 들어갑니다. 따옴표를 지우세요.`,
        },
        slashes: {
          en: `The URL in ${name} needs \`://\` between its scheme and its host.`,
          ko: `${name}에 적힌 URL의 스킴과 호스트 사이에는 \`://\`가 필요합니다.`,
        },
        host: {
          en: `The URL in ${name} has an invalid host or port.`,
          ko: `${name}에 적힌 URL의 호스트나 포트가 올바르지 않습니다.`,
        },
      }[flaw.is]
    );
  const isHidden = all.some((t) => isSecret(t) && t.text.includes(flaw.character));
  const pairs = (isHidden ? ['#', '?', '/', '@', '%'] : [flaw.character]).map(
    (character) => [code(character), code(encodeURIComponent(character))] as const,
  );
  return {
    en: `The password in ${name} has a character that breaks the URL for most clients. Write ${pairs.map((pair) => pair.join(' as ')).join(', ')}.`,
    ko: `${name}의 비밀번호에 대부분의 클라이언트가 URL을 잘못 읽게 하는 문자가 있습니다. 다음과 같이 바꿔 적으세요: ${pairs.map((pair) => pair.join(' → ')).join(', ')}.`,
  };
}

/** A null byte keeps the container from starting, which is a problem. */
function binary(t: PodText): Worded | undefined {
  const isText = isUtf8(t.text) && !/[^\P{Cc}\s]/u.test(t.text);
  if (!isSecret(t) || isText || t.text.includes('\0')) return undefined;
  const [key, name] = [code(String(t.field[1])), code(t.where)];
  return {
    en: `${key} decodes to binary data, which the variable ${name} gets. \`data\` takes Base64, and \`stringData\` takes plain text.`,
    ko: `${key} 값을 디코딩한 바이너리 데이터가 환경 변수 ${name}에 들어갑니다. \`data\`에는 Base64를, \`stringData\`에는 평문을 적습니다.`,
  };
}

function notesOn(key: string, workload: KubeObject, objects: ObjectReader): FieldNote[] {
  const template = templateOf(workload);
  if (!template?.spec) return [];
  const namespace = workload.metadata?.namespace ?? '';
  const variables = podTexts(objects, namespace, template.spec).filter(({ how }) => how === 'env');
  const mentions = mentionsOf(objects, namespace, template);
  const onHost = (m: Mention): Worded | undefined => {
    if (isLocalhost(m.host)) return m.doubt ? undefined : ownPod(m, template);
    const isService = serviceNamed(objects, m.host, namespace) !== '';
    if (m.doubt === 'ignored') return isService ? ignored(m, template, mentions) : undefined;
    if (!isService && !isServiceName(m)) return undefined;
    return m.doubt === 'browser' ? forBrowser(m) : plainPort(m);
  };
  const doubted = mentions.filter(({ how }) => how === 'env').map((m) => [m, onHost(m)] as const);
  const odd = variables.map(
    (t) => [t, binary(t) ?? invalidUrl(t, variables) ?? shellReference(t, template)] as const,
  );
  const spec = [...(templatePath(workload.kind ?? '') ?? []), 'spec'];
  return [...doubted, ...odd].flatMap(([{ holder, field }, says]) => {
    const place = holder ? { object: holder, field } : { object: key, field: [...spec, ...field] };
    return says ? { ...place, says: { ...says, ko: josa(says.ko) } } : [];
  });
}

/** Returns the notes on the variables of some objects that the API server has accepted, by key. They are no problems, because only the program knows whether it can use a value. */
export function settingNotes(
  objects: ReadonlyMap<string, KubeObject | undefined>,
): readonly FieldNote[] {
  const notes = [...objects].flatMap(([key, object]) =>
    object ? notesOn(key, object, objects) : [],
  );
  return [...new Map(notes.map((note) => [`${note.object} ${note.field.join()}`, note])).values()];
}
