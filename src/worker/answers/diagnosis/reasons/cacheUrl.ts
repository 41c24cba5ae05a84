import { CACHE_VARIABLE, isCacheUrl } from '../../../../engine/runtime/calls/knownClients.ts';
import { splitUrl, urlMistake } from '../../../../engine/go/url.ts';
import { code } from '../wording.ts';
import type { Clause } from './Clause.ts';
import type { ContainerPlaces } from './ContainerPlaces.ts';
import { isInSecret } from './ContainerPlaces.ts';
import { invisibleIn } from './invisibleIn.ts';

/** The password as its author means it, whatever characters it has. */
const WRITTEN_PASSWORD = /^\w+:\/\/[^:/]*:(.*)@/s;

/** What is wrong with the URL, and the variable that has it. */
interface BrokenUrl {
  readonly variable: string;
  readonly clause: Clause;
}

function brokenPassword(
  places: ContainerPlaces,
  env: Readonly<Record<string, string>>,
): BrokenUrl | undefined {
  const [, password] = WRITTEN_PASSWORD.exec(env[CACHE_VARIABLE] ?? '') ?? [];
  if (!password) return undefined;
  const url = `tcp://:${password}@host`;
  if (!urlMistake(url) && splitUrl(url).userinfo === `:${password}`) return undefined;
  const written = places.container.env?.findLast(({ name }) => name === CACHE_VARIABLE)?.value;
  const variable =
    Object.keys(env).find((name) => env[name] === password && written?.includes(`$(${name})`)) ??
    CACHE_VARIABLE;
  const [name, at] = [code(variable), places.variable(variable)];
  const words = invisibleIn(password, name, isInSecret(at)) ?? {
    en: `the password in ${name} has a character that breaks the URL. Use only A–Z, a–z, and 0–9`,
    ko: `${name}의 비밀번호에는 URL에 쓸 수 없는 문자가 있습니다. 영문자와 숫자만 쓰세요`,
  };
  return { variable, clause: { ...words, at, also: [places.entry(CACHE_VARIABLE)] } };
}

function brokenAddress(places: ContainerPlaces, url = ''): BrokenUrl | undefined {
  // A reference that has gone wrong is a problem of its own.
  if (url === '' || isCacheUrl(url) || /\$\(|:tcp:/.test(url)) return undefined;
  const [name, at] = [code(CACHE_VARIABLE), places.variable(CACHE_VARIABLE)];
  const words = invisibleIn(url, name, isInSecret(at)) ?? {
    en: `${name} must have the form \`tcp://HOST:PORT\` or \`tcp://:PASSWORD@HOST:PORT\``,
    ko: `${name}[은/는] \`tcp://HOST:PORT\`나 \`tcp://:PASSWORD@HOST:PORT\` 형식이어야 합니다`,
  };
  return { variable: CACHE_VARIABLE, clause: { ...words, at } };
}

/** Returns why podinfo cannot read the URL of its cache. `env` has the variables of the running container. */
export function brokenCacheUrl(
  places: ContainerPlaces,
  env: Readonly<Record<string, string>>,
): BrokenUrl | undefined {
  const hasFlag = places.texts.some(
    ({ how, text }) => how === 'args' && /-cache-server/.test(text),
  );
  if (hasFlag) return undefined;
  return brokenPassword(places, env) ?? brokenAddress(places, env[CACHE_VARIABLE]);
}
