import type { PodTemplate } from '../engine/api/helpers/podTemplate.ts';
import { templateOf, templatePath } from '../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../engine/api/meta/ObjectMeta.ts';
import { CACHE_VARIABLE, WORDPRESS_HOST } from '../engine/runtime/calls/knownClients.ts';
import type { Mention } from '../engine/runtime/calls/mentions.ts';
import { mentionsOf } from '../engine/runtime/calls/mentions.ts';
import type { ObjectReader } from '../engine/runtime/calls/ObjectLookup.ts';
import type { PodText } from '../engine/runtime/calls/podTexts.ts';
import { podTexts } from '../engine/runtime/calls/podTexts.ts';
import { serviceNamed } from '../engine/runtime/calls/serviceNamed.ts';
import { urlFlaw } from '../engine/runtime/calls/urlFlaw.ts';
import { isUtf8 } from '../engine/shell/text/bytes.ts';
import { josa } from '../protocol/josa.ts';
import { literal } from '../protocol/markup.ts';
import type { FieldNote, Worded } from '../protocol/problems.ts';

const code = (text: string): string => `\`${literal(text.slice(0, 80))}\``;

const isSecret = ({ holder }: Pick<PodText, 'holder'>): boolean => holder.startsWith('Secret/');

/** These frameworks also run code on the server. */
const ALSO_ON_SERVER = /^(?:NEXT|NUXT)_/;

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
  const own = template.spec?.containers?.find(({ name }) => name === m.container);
  const isSetHere = own?.env?.some(({ name }) => name === m.where);
  const isPassedOn = JSON.stringify(own ?? '').includes(`$(${m.where})`);
  if (!isSetHere || isPassedOn || all.some(({ misread }) => misread)) return undefined;
  const [image, name] = [code(own!.image ?? ''), code(m.where)];
  return {
    en: `${image} does not read ${name}. Look up the variable’s name in the image’s documentation.`,
    ko: `${image} 이미지는 ${name}[을/를] 읽지 않습니다. 이미지 문서에서 변수 이름을 확인하세요.`,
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
  const doubted = mentions
    .filter(({ doubt, host }) => doubt && serviceNamed(objects, host, namespace) !== '')
    .map((m) => {
      if (m.doubt === 'browser') return [m, forBrowser(m)] as const;
      return [m, m.doubt === 'ignored' ? ignored(m, template, mentions) : undefined] as const;
    });
  const odd = variables.map((t) => [t, binary(t) ?? invalidUrl(t, variables)] as const);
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
