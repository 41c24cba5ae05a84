import type { Products } from '../engine/api/operators/productsOf.ts';
import { parseKey } from './keys.ts';
import type { Finding, ProblemId } from './problems.ts';

type Labels = Readonly<Record<string, unknown>>;

/** An object for which an operator would create others. Its namespace is '' if it has none, or if that is unknown. */
export interface Creator {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly products?: Products | undefined;
}

/** The problems whose `other` is an object that does not exist. */
const OF_ABSENT: ReadonlySet<ProblemId> = new Set<ProblemId>([
  'certificate-missing',
  'config-missing',
  'hpa-target-missing',
  'image-not-found',
  'ingress-service-missing',
  'route-backend-missing',
  'service-account-missing',
]);

/** Returns whether a selector agrees with the labels of a template. Controllers add labels that it lacks. */
export function agreesWith(selector: Readonly<Record<string, string>>, labels: Labels): boolean {
  const shared = Object.keys(selector).filter((key) => Object.hasOwn(labels, key));
  return shared.length > 0 && shared.every((key) => String(labels[key]) === selector[key]);
}

/** Returns the Services that a host in the workload `at` may name: SERVICE or POD.SERVICE, with or without a namespace. */
export function serviceKeysOf(host: string, at: string): readonly string[] {
  const parts = host.split('.');
  const { namespace } = parseKey(at);
  return parts.slice(0, 2).map((name, i) => `Service/${parts[i + 1] ?? namespace}/${name}`);
}

/** Returns the keys of which a problem misses one. */
export function missingKeys({ id, other, at }: Finding): readonly string[] {
  if (id !== 'name-not-resolved') return OF_ABSENT.has(id) && other !== '' ? [other] : [];
  const keys = other === '' ? [] : serviceKeysOf(other, at);
  // In SERVICE.NAMESPACE, the second part is no Service.
  return /^[^.]+-\d+\./.test(other) ? keys : keys.slice(0, 1);
}

/** Returns whether a problem is about something that an operator could create. */
export const missesSomething = (finding: Finding): boolean =>
  finding.selector !== undefined || missingKeys(finding).length > 0;

/** Returns whether an object, or what is created for it, is in the Namespace of a key. */
export function isBeside(key: string, { namespace, products }: Creator): boolean {
  return namespace === '' || products?.isAnywhere === true || namespace === parseKey(key).namespace;
}

function fits(pattern: string, name: string): boolean {
  const [start = '', ...rest] = pattern.split('*');
  if (rest.length === 0) return name === pattern;
  return name.startsWith(start) && rest.every((part) => name.includes(part, start.length));
}

/** Returns whether an operator would create the object with a key. */
export function wouldCreate(creator: Creator, key: string): boolean {
  const { products, name: stem } = creator;
  if (!products || !isBeside(key, creator)) return false;
  const { kind, name } = parseKey(key);
  if (products[kind as 'Secret']?.some((pattern) => fits(pattern, name))) return true;
  if (!products.isGuessed || stem === '') return false;
  // A SopsSecret or a VaultSecret yields only a Secret.
  if (creator.kind.endsWith('Secret') && kind !== 'Secret') return false;
  return `${name}-`.startsWith(`${stem}-`) || name.endsWith(`-${stem}`);
}

function wouldLabel({ kind, name, products }: Creator, { selector = {}, other }: Finding): boolean {
  if (products?.podLabels.some((labels) => agreesWith(selector, labels))) return true;
  // A workload with the same name is more likely to be meant.
  if (!products?.isGuessed || kind.endsWith('Secret') || parseKey(other).name === name)
    return false;
  const word = kind.toLowerCase();
  const isOwn = (value: string): boolean => {
    const part = value.replace(`${name}-`, '').replace(`-${name}`, '');
    return value === name || (part !== value && word.includes(part));
  };
  return Object.values(selector).some(isOwn);
}

/** Returns whether an operator would create what a problem misses. */
export function wouldSupply(creator: Creator, finding: Finding): boolean {
  if (finding.selector) return isBeside(finding.object, creator) && wouldLabel(creator, finding);
  // A name that nearly is that of an existing object says more than a convention.
  const isSlip = finding.remedy.do === 'edit';
  const { isGuessed: _, ...exact } = creator.products ?? { podLabels: [] };
  const judged = isSlip ? { ...creator, products: exact } : creator;
  return missingKeys(finding).some((key) => wouldCreate(judged, key));
}
