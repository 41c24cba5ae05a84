import type { Container } from '../../api/core/pod/containerFields.ts';
import type { PodSpec } from '../../api/core/pod/fields.ts';
import { STAND_IN_ANNOTATION, standInKey, standInText } from '../../api/core/pod/standIn.ts';
import type { PodTemplate } from '../../api/helpers/podTemplate.ts';
import type { HostWord } from './hostsIn.ts';
import { hostsIn } from './hostsIn.ts';
import type { ObjectReader } from './ObjectLookup.ts';
import { containersOf } from './podSources.ts';
import type { PodText } from './podTexts.ts';
import { podTexts } from './podTexts.ts';
import { schemePort } from './protocols.ts';
import {
  isWordPressImage,
  knownClient,
  configuresWordPress,
  WORDPRESS_DEFAULT_HOST,
  WORDPRESS_HOST,
  wordPressHost,
} from './knownClients.ts';
import { urlFlaw } from './urlFlaw.ts';
import { parseDescription } from '../../api/core/pod/imageDescription.ts';

/** A host in the configuration of a container. Plain data, which does not depend on Services. */
export interface Mention extends Omit<PodText, 'text'>, Omit<HostWord, 'key'> {
  /** From the address, `X_PORT` beside `X_HOST`, or the scheme; 0 without one. */
  readonly port: number;
  /** Ports in other variables, which may replace one that is not certain. */
  readonly otherPorts?: readonly number[];
  /** Why the real program is unlikely to make this call. A stand-in does not make it either. */
  readonly doubt?: 'browser' | 'url' | 'ignored';
  /** A known application does not call the host that is meant. This one is a URL's scheme, has spaces around it, or is a default. */
  readonly misread?: 'scheme' | 'spaces' | 'unset';
}

/** Names of settings for a program's own addresses, or for those of its clients. */
const NOT_CALLED =
  /^hostname$|listen|bind|advertis|allowed|trusted|no_?proxy|cors|origin|virtual_host/i;

/** Variables that frontend frameworks put into the code for the browser. That of a proxy is for a development server. */
const IN_BROWSER_CODE =
  /^(?:REACT_APP|VUE_APP|NG_APP|VITE|GATSBY|(?:NEXT|NUXT|EXPO)_PUBLIC)_(?!.*PROXY)/;

/** Names of settings whose `localhost` is the machine with the browser. */
const FOR_BROWSERS =
  /public|external|redirect|callback|issuer|frontend|client|^(?:react_app|vue_app|vite)_|^(?:app|base|site|root|nextauth)_url$/i;

/** Returns whether a host is the Pod itself. */
export function isLocalhost(host: string): boolean {
  return host === 'localhost' || host === '127.0.0.1';
}

/** Returns whether the name of a variable allows that a container itself calls the address in it. */
export function mayBeCalled(name: string): boolean {
  return ![NOT_CALLED, FOR_BROWSERS, IN_BROWSER_CODE].some((names) => names.test(name));
}

/** Returns whether a known image, run as it is, takes no address from a variable. Another of its texts may refer to it. */
export function isIgnored(
  { image = '', command = [] }: Pick<Container, 'image' | 'command'>,
  name: string,
  texts: readonly PodText[],
): boolean {
  if (command.length > 0 || knownClient(image)?.addresses.test(name) !== false) return false;
  return !texts.some(({ text }) => text.includes(name));
}

function doubtAbout({ how, where, text }: PodText, c: Container, texts: readonly PodText[]) {
  if (how !== 'env') return undefined;
  if (isIgnored(c, where, texts)) return 'ignored';
  if (IN_BROWSER_CODE.test(where)) return 'browser';
  return urlFlaw(text) && 'url';
}

const portIn = (text = ''): number =>
  /^\d{1,5}$/.test(text) && Number(text) < 65_536 ? Number(text) : 0;

/** WordPress has no variable for the port, and does not trim the host. */
function asWordPressReads(word: Omit<HostWord, 'key'>, text: string) {
  const read = { ...word, port: word.port || schemePort('mysql') };
  if (text.includes('://')) return { ...read, misread: 'scheme' } as const;
  const [host = ''] = text.split(':');
  return host === host.trim() ? read : ({ ...read, host, misread: 'spaces' } as const);
}

function mentionsIn(
  { text, ...place }: PodText,
  variables: readonly PodText[],
): readonly Mention[] {
  const name = place.how === 'env' ? place.where : '';
  const portName = name.replace(/(?:HOST(?:NAME)?|SERVER|ADDR(?:ESS)?)$/, 'PORT');
  const isWordPress = name === WORDPRESS_HOST;
  return hostsIn(isWordPress ? wordPressHost(text) : text, name).flatMap<Mention>(
    ({ key, ...word }) => {
      if (NOT_CALLED.test(key) || NOT_CALLED.test(name)) return [];
      if (isLocalhost(word.host) && (place.how === 'file' || FOR_BROWSERS.test(name || key)))
        return [];
      if (isWordPress) return { ...place, ...asWordPressReads(word, text) };
      const written = word.port || portIn(variables.find((v) => v.where === portName)?.text);
      const others = variables.flatMap((v) => (/.PORT/i.test(v.where) && portIn(v.text)) || []);
      const isOpen = others.length > 0 && (written === 0 || name === '');
      return {
        ...place,
        ...word,
        port: written || schemePort(word.scheme),
        ...(isOpen && { otherPorts: others }),
      };
    },
  );
}

/** Returns the database of a WordPress that has other settings, but no host. */
function defaultHost(
  c: Container,
  field: Mention['field'],
  texts: readonly PodText[],
): readonly Mention[] {
  const names = texts.map(({ where }) => where);
  const isUnset =
    isWordPressImage(c.image ?? '') &&
    !c.command &&
    names.some((name) => configuresWordPress(c.image ?? '', name)) &&
    !names.some((name) => /^WORDPRESS_DB_HOST(?:_FILE)?$|wp-config/.test(name)) &&
    !c.env?.some(({ name, valueFrom }) => name === WORDPRESS_HOST && valueFrom);
  if (!isUnset) return [];
  const place = { how: 'env', where: WORDPRESS_HOST, container: c.name ?? '', holder: '' } as const;
  const text = {
    ...place,
    field: [...field, c.env ? 'env' : 'envFrom'],
    text: WORDPRESS_DEFAULT_HOST,
  };
  return mentionsIn(text, []).map((m) => ({ ...m, misread: 'unset' }));
}

/** Returns the hosts in the texts of a container. */
function configured(
  c: Container,
  field: Mention['field'],
  texts: readonly PodText[],
): readonly Mention[] {
  const variables = texts.filter((t) => t.how === 'env');
  const written = texts.flatMap((t) =>
    mentionsIn(t, variables).map((m): Mention => {
      const doubt = m.misread ? undefined : doubtAbout(t, c, texts);
      return doubt ? { ...m, doubt } : m;
    }),
  );
  return [...written, ...defaultHost(c, field, texts)];
}

/** Returns the hosts of `calls=` in a description; undefined without that word. */
function described(
  text: string | undefined,
  at: Pick<Mention, 'how' | 'container' | 'field'>,
): readonly Mention[] | undefined {
  const given = parseDescription(text ?? '');
  const place = { ...at, where: 'calls', holder: '' };
  return ('invalid' in given ? undefined : given.calls)?.flatMap((item) =>
    hostsIn(item, 'HOST').map(({ key: _, ...word }) => ({
      ...place,
      ...word,
      port: word.port || schemePort(word.scheme),
      certain: true,
    })),
  );
}

function annotated({ metadata: { annotations } = {} }: PodTemplate, container: string) {
  const own = standInKey(container);
  const field = [
    'metadata',
    'annotations',
    annotations?.[own] === undefined ? STAND_IN_ANNOTATION : own,
  ];
  return described(standInText(annotations, container), { how: 'annotation', container, field });
}

/** Returns whether `localhost` may reach a program of the Pod or of its node. */
function mayBeOwn({ port, where }: Mention, spec: PodSpec, texts: readonly PodText[]): boolean {
  const [main, ...others] = spec.containers ?? [];
  const hasSidecar = others.length > 0 || spec.initContainers?.some((c) => c.restartPolicy);
  if (
    hasSidecar ||
    spec.hostNetwork ||
    /^(?:(?:SERVER|APP|HTTP)_)?(?:HOST|ADDR(?:ESS)?)$/.test(where)
  )
    return true;
  const own = texts.filter((t) => /^(?:(?:SERVER|APP|HTTP)_)?PORT$/.test(t.where));
  return [
    ...(main?.ports ?? []).map((p) => p.containerPort),
    ...own.map((t) => portIn(t.text)),
  ].includes(port);
}

/** Returns the hosts in the variables, arguments and mounted files of a Pod, or those of `calls=`. */
export function mentionsOf(
  objects: ObjectReader,
  namespace: string,
  template: PodTemplate,
): readonly Mention[] {
  const { spec = {} } = template;
  const texts = podTexts(objects, namespace, spec);
  const aliases = new Set(spec.hostAliases?.flatMap((a) => a.hostnames ?? []));
  return containersOf(spec)
    .flatMap(({ container, field }) => {
      const { name = '', image = '' } = container;
      const own = texts.filter((t) => t.container === name);
      const atImage = { how: 'image', container: name, field: [...field, 'image'] } as const;
      return (
        annotated(template, name) ??
        described(objects.describedImage?.(image), atImage) ??
        configured(container, field, own)
      );
    })
    .filter((m) => !aliases.has(m.host) && !(isLocalhost(m.host) && mayBeOwn(m, spec, texts)));
}
