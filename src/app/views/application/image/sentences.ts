import { type ImageOrigin, shortDigest } from '../../../../protocol/imageOrigin.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { literals } from '../../../../protocol/markup.ts';
import { shortName } from '../../../base/kit/shortName.ts';
import type { Translate } from '../../../base/kit/translate.ts';
import { type Cause, causeOf, digestsRun, placedPods, pushedNewer } from './causeOf.ts';

/** Translates the picture's texts. */
export type Say = Translate<'origin'>;

/** A remark within the picture, so that it needs no caption. */
export interface Remark {
  readonly text: string;
  readonly tone: string;
}

/** A name has to fit one line of a remark. */
const NAME_MAX = 24;
const TAG_MAX = 13;
const brief = (name: string): string => shortName(name, NAME_MAX);

/** The causes that are spelled out beside the registry, and their colors. */
const REMARK_TONES = {
  invalid: 'fail',
  never: 'fail',
  unreachable: 'fail',
  removed: 'fail',
  missing: 'fail',
  wrongTag: 'fail',
  oldPolicy: 'wait',
  retrying: 'api',
  newerInCache: 'wait',
  tagInRegistry: 'wait',
  onlyCached: 'wait',
  pinned: 'ink-2',
  noPods: 'ink-2',
  unscheduled: 'ink-2',
} as const satisfies Partial<Record<Cause, string>>;

const hasRemark = (cause: Cause): cause is keyof typeof REMARK_TONES => cause in REMARK_TONES;

function secretSentence({ secret, owner, registry }: ImageOrigin, t: Say, fit = brief): string {
  if (!secret) return '';
  return t(`secret.${secret.state}`, {
    name: 'name' in secret ? fit(secret.name) : '',
    usable: 'usable' in secret ? fit(secret.usable ?? '') : '',
    namespace: 'namespace' in secret ? fit(secret.namespace) : '',
    other: 'hosts' in secret ? fit(secret.hosts[0] ?? '""') : '',
    own: fit(parseKey(owner).namespace),
    host: fit(registry.host),
  });
}

/** Returns the remark beside the registry and the keys. */
export function registryRemark(origin: ImageOrigin, cause: Cause, t: Say): Remark | undefined {
  const { tag, pinned, policy, isDefaultPolicy, nodes } = origin;
  if (cause === 'unlocked') return { text: secretSentence(origin, t), tone: 'ok' };
  if (cause === 'secret') {
    const isCached = nodes.some(({ cache, decision }) => cache && decision?.cause);
    const text = `${secretSentence(origin, t)} ${isCached ? t('secret.cached') : ''}`;
    return { text, tone: 'fail' };
  }
  if (cause === 'alwaysAsks') {
    const isImplied = isDefaultPolicy && tag === 'latest';
    return { text: t(isImplied ? 'remark.latest' : 'remark.alwaysAsks'), tone: 'fail' };
  }
  if (cause === 'newerInRegistry')
    return { text: t(policy === 'Always' ? 'remark.noRestart' : 'remark.oldCopy'), tone: 'wait' };
  if (!hasRemark(cause)) return undefined;
  const wanted = pinned ? shortDigest(pinned) : brief(tag);
  return { text: t(`remark.${cause}`, { wanted }), tone: REMARK_TONES[cause] };
}

/** Returns the remark at the computer. */
export function computerRemark(origin: ImageOrigin, cause: Cause, t: Say): Remark | undefined {
  const { computer, registry, nodes } = origin;
  if (!computer) return undefined;
  const { digest, otherTags } = computer;
  if (!digest) {
    const text = t('remark.builtAs', {
      tags: otherTags
        .slice(0, 2)
        .map((tag) => shortName(tag, TAG_MAX))
        .join(', '),
    });
    return cause === 'wrongTag' && otherTags.length > 0 ? { text, tone: 'wait' } : undefined;
  }
  const copies = [
    (pushedNewer(origin) ?? registry).digest,
    ...nodes.map(({ cache }) => cache?.digest),
  ];
  if (copies.includes(digest) || registry.state === 'removed') return undefined;
  return {
    text: t(copies.some(Boolean) ? 'remark.buildOnlyHere' : 'remark.onlyHere'),
    tone: 'api',
  };
}

/** Returns the key of the reason for which an image has no push command. */
export function whyNoPush({ computer, pinned, registry }: ImageOrigin) {
  if (!computer?.digest || pinned) return 'needsTag';
  return registry.state === 'unreachable' ? 'needsRegistry' : 'needsAccount';
}

/** Returns the caption, with markup. */
export function originCaption(origin: ImageOrigin, t: Say): string {
  const cause = causeOf(origin);
  const pods = placedPods(origin).filter(({ image }) => image === origin.image);
  const running = digestsRun(origin, pods);
  const values = literals({
    image: origin.image,
    newerTag: origin.computer?.newerTag,
    host: origin.registry.host,
    secret: secretSentence(origin, t, (name) => name),
    message: pods.find(({ failure }) => failure)?.failure?.message,
  });
  return t(`caption.${cause}`, {
    ...values,
    images: running.length,
    fresh: pods.filter(({ digest }) => digest === running[0]).length,
    all: pods.filter(({ digest }) => digest).length,
  });
}
