import { kindAndName, parseKey } from '../../../protocol/keys.ts';
import type { Finding, Worded } from '../../../protocol/problems.ts';
import { followedBy, plain } from './wording.ts';

const PATH_MAX = 200;

/** The parts of a problem's place that its sentence adds. Each includes those before it. */
const DETAILS = ['object', 'field', 'other'] as const;

type Detail = (typeof DETAILS)[number];

function named(key: string, withNamespace: boolean): Worded {
  // A host that does not resolve is no key.
  if (!key.includes('/')) return { en: plain(key), ko: plain(key) };
  const name = plain(kindAndName(key), PATH_MAX);
  const { namespace } = parseKey(key);
  return withNamespace && namespace
    ? { en: `the ${name} in ${namespace}`, ko: `${namespace}의 ${name}` }
    : { en: `the ${name}`, ko: name };
}

function placeOf(finding: Finding, detail: Detail, withNamespace: boolean): Worded {
  const { object, field, at, other } = finding;
  const own = named(object, withNamespace);
  const path = field.map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`)).join('');
  const written = detail === 'object' ? '' : plain(path.slice(1), PATH_MAX);
  const place = written
    ? { en: `\`${written}\` of ${own.en}`, ko: `${own.ko}의 \`${written}\`` }
    : own;
  const others = [...new Set(detail === 'other' ? [at, other] : [])]
    .filter((key) => key !== '' && key !== object)
    .map((key) => named(key, withNamespace));
  return {
    en: `This is about ${[place, ...others].map(({ en }) => en).join(' and ')}.`,
    ko: `${[place, ...others].map(({ ko }) => ko).join(', ')}에 관한 문제입니다.`,
  };
}

/** Returns the shortest places that all differ, or else the longest. */
function placesOf(alike: readonly Finding[]): readonly Worded[] {
  const keys = alike.flatMap(({ object, at }) => [object, at]);
  const withNamespace = new Set(keys.map((key) => parseKey(key).namespace)).size > 1;
  let places: readonly Worded[] = [];
  for (const detail of DETAILS) {
    places = alike.map((finding) => placeOf(finding, detail, withNamespace));
    if (new Set(places.map(({ en }) => en)).size === alike.length) break;
  }
  return places;
}

/** Adds its place to each problem that reads like another one in a language, and drops a mere repetition. */
function apartIn(findings: readonly Finding[], language: keyof Worded): readonly Finding[] {
  const bySentence = new Map<string, Finding[]>();
  for (const finding of findings) {
    const alike = bySentence.get(finding.says[language]) ?? [];
    alike.push(finding);
    bySentence.set(finding.says[language], alike);
  }
  const kept = new Map<Finding, Finding>();
  for (const alike of bySentence.values()) {
    const places = alike.length > 1 ? placesOf(alike) : [];
    const distinct = new Map(
      alike.map((finding, i) => [places[i]?.en, { finding, i }] as const).toReversed(),
    );
    for (const { finding, i } of distinct.values()) {
      const says = distinct.size > 1 ? followedBy(finding.says, places[i]!) : finding.says;
      kept.set(finding, { ...finding, says });
    }
  }
  return findings.flatMap((finding) => kept.get(finding) ?? []);
}

/** Returns the problems with sentences that all differ, in English and in Korean. */
export function toldApart(findings: readonly Finding[]): readonly Finding[] {
  return apartIn(apartIn(findings, 'en'), 'ko');
}
