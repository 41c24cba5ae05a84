import { CACHE_VARIABLE } from '../../../../engine/runtime/calls/knownClients.ts';
import { splitUrl, urlMistake } from '../../../../go/url.ts';
import { code } from '../wording.ts';
import type { Clause } from './Clause.ts';
import type { ContainerPlaces } from './ContainerPlaces.ts';
import { isInSecret } from './ContainerPlaces.ts';
import { invisibleIn } from './invisibleIn.ts';

/** The password as its author means it, whatever characters it has. */
const WRITTEN_PASSWORD = /^\w+:\/\/[^:/]*:(.*)@/s;

/**
 * Returns the variable whose password breaks the URL of podinfo's cache, and why. `env` has the
 * variables of the running container.
 */
export function brokenCachePassword(
  places: ContainerPlaces,
  env: Readonly<Record<string, string>>,
): { readonly variable: string; readonly clause: Clause } | undefined {
  const [, password] = WRITTEN_PASSWORD.exec(env[CACHE_VARIABLE] ?? '') ?? [];
  const hasFlag = places.texts.some(
    ({ how, text }) => how === 'args' && /-cache-server/.test(text),
  );
  if (!password || hasFlag) return undefined;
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
