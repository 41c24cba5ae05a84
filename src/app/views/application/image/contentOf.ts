import { SECOND } from '../../../../engine/sim/time.ts';
import type {
  Digest,
  ImageOrigin,
  OriginNode,
  OriginPod,
} from '../../../../protocol/imageOrigin.ts';
import { shortDigest } from '../../../../protocol/imageOrigin.ts';
import type { Condition } from '../../../base/draw/things.ts';
import { causeOf, digestsRun, placedPods, pushedNewer } from './causeOf.ts';
import { groupNodes, groupPods } from './groupNodes.ts';
import { computerRemark, registryRemark, type Say, whyNoPush } from './sentences.ts';

/** An image at one place. Without a digest it is an empty outline. */
export interface Crate {
  readonly digest: Digest | undefined;
  readonly text: string;
  readonly look: 'newest' | 'older' | 'absent' | 'wanted';
  /** Its paper label, or ''. */
  readonly tag: string;
  /** The label is only an outline, because it has moved on or was asked for in vain. */
  readonly isTagGone?: boolean;
}

/** One Pod, or several equal ones. */
export interface PodGroup {
  readonly names: readonly string[];
  readonly condition: Condition;
  readonly crate: Crate | undefined;
  /** "old" or "new" if the Pods differ or a newer build has reached the registry or a node, or else ''. */
  readonly age: string;
  /** The countdown to its next try, or ''. */
  readonly retry: string;
}

/** A node's last decision, as its line to the registry. */
export interface Request {
  readonly look: 'carried' | 'asked' | 'unused';
  readonly words: readonly string[];
  readonly tone: string;
  readonly badge: 'key' | 'noKey' | undefined;
}

/** One node, or several equal ones. */
export interface NodeGroup {
  readonly names: readonly string[];
  readonly title: string;
  readonly isReady: boolean;
  readonly cached: Crate;
  /** Another image that its Pods run. */
  readonly other: Crate | undefined;
  readonly isLoaded: boolean;
  readonly request: Request | undefined;
  readonly pods: readonly PodGroup[];
  readonly omitted: number;
}

/** What the picture shows, in either layout. */
export type Content = ReturnType<typeof contentOf>;

/** Returns the crate of an image that exists. */
export function crateOf({ digests }: ImageOrigin, digest: Digest, tag = ''): Crate {
  const look = digest === digests[0] ? 'newest' : 'older';
  return { digest, text: shortDigest(digest), look, tag };
}

/** Returns what a place has under a tag, by default the one in the manifest. */
function namedCrate(
  origin: ImageOrigin,
  digest: Digest | undefined,
  t: Say,
  tag = origin.tag,
): Crate {
  if (digest) return crateOf(origin, digest, origin.pinned ? '' : tag);
  return { digest, text: t('absent'), look: 'absent', tag: '' };
}

function ageOf(origin: ImageOrigin, digest: Digest, t: Say): string {
  const { digests, registry, nodes } = origin;
  const running = digestsRun(origin, placedPods(origin));
  const available = [...running, registry.digest, ...nodes.map(({ cache }) => cache?.digest)];
  if (digest !== digests.find((each) => available.includes(each))) return t('old');
  return running.length > 1 ? t('new') : '';
}

function podGroup(origin: ImageOrigin, pods: readonly OriginPod[], t: Say): PodGroup {
  const { digest, failure, ...pod } = pods[0]!;
  const retryAt = pods.reduce((first, each) => Math.min(first, each.retryAt ?? first), Infinity);
  const seconds = Math.ceil((retryAt - origin.now) / SECOND);
  const retry = seconds > 0 ? t('retry', { seconds }) : t('retry.soon');
  return {
    names: pods.map(({ name }) => name),
    condition: { class: pod.class, status: failure?.reason ?? pod.status },
    crate: digest && !failure ? crateOf(origin, digest) : undefined,
    age: digest && !failure ? ageOf(origin, digest, t) : '',
    retry: retryAt < Infinity && causeOf(origin) === 'retrying' ? retry : '',
  };
}

function requestOf(
  origin: ImageOrigin,
  { decision, cache }: OriginNode,
  t: Say,
): Request | undefined {
  const { policy, secret, isValidName } = origin;
  if (policy === 'Never' || !isValidName || decision?.did === 'never') return undefined;
  if (!decision) return { look: 'unused', words: [], tone: 'ink-1', badge: undefined };
  const { did, cause = 'other' } = decision;
  // A solid line would say that the node has what the registry has now.
  const { digest } = pushedNewer(origin) ?? origin.registry;
  const isOutdated = did === 'pulled' && !origin.isReal && cache?.digest !== digest;
  const failure = cause === 'secret' && secret?.state === 'none' ? 'noSecret' : cause;
  const said = did === 'failed' ? t(`failed.${failure}`) : t(`did.${isOutdated ? 'earlier' : did}`);
  // A bar separates the words above the line from those below it.
  const words = said.split('|');
  if (did === 'cached' || isOutdated)
    return { look: 'unused', words, tone: 'ink-1', badge: undefined };
  const key = secret?.state === 'valid' ? 'key' : undefined;
  if (did === 'pulled') return { look: 'carried', words, tone: 'api', badge: key };
  if (cause === 'secret') return { look: 'asked', words, tone: 'fail', badge: 'noKey' };
  return { look: 'asked', words, tone: 'ink-2', badge: key };
}

/** Returns the label of an image that a Pod runs under another name than the manifest's, or ''. */
function formerTag({ image }: OriginPod, origin: ImageOrigin): string {
  if (image === origin.image || image.includes('@')) return '';
  return /:([^:/]+)$/.exec(image)?.[1] ?? 'latest';
}

function nodeGroup(origin: ImageOrigin, nodes: readonly OriginNode[], t: Say): NodeGroup {
  const node = nodes[0]!;
  const { groups, omitted } = groupPods(nodes.flatMap(({ pods }) => pods));
  const former = node.pods.find(({ digest }) => digest && digest !== node.cache?.digest);
  const other = former && crateOf(origin, former.digest!, formerTag(former, origin));
  // A node that never needed the image does not miss it.
  const isUninvolved = other && !node.cache && !node.decision;
  return {
    names: nodes.map(({ name }) => name),
    title: nodes.length > 1 ? t('nodes', { n: nodes.length }) : node.name,
    isReady: node.isReady,
    cached: isUninvolved ? other : namedCrate(origin, node.cache?.digest, t),
    other: isUninvolved ? undefined : other,
    isLoaded: node.cache?.isLoaded ?? false,
    request: requestOf(origin, node, t),
    pods: groups.map((pods) => podGroup(origin, pods, t)),
    omitted,
  };
}

/** Returns the registry's second crate: the one that the tag has left, or another tag that matters. */
function otherInRegistry(origin: ImageOrigin): Crate | undefined {
  const { earlier, otherTags, digest } = origin.registry;
  if (digest && pushedNewer(origin)) return crateOf(origin, digest, origin.tag);
  const running = digestsRun(origin, placedPods(origin));
  const left = earlier.find((each) => running.includes(each)) ?? earlier[0];
  if (left && digest && !origin.pinned)
    return { ...crateOf(origin, left, origin.tag), isTagGone: true };
  const inUse = otherTags.find((each) => each.digest !== digest && running.includes(each.digest));
  const other = inUse ?? (digest ? undefined : otherTags[0]);
  return other && crateOf(origin, other.digest, other.tag);
}

function registryContent(origin: ImageOrigin, t: Say) {
  const { registry, nodes, secret, pinned, tag } = origin;
  const hasFailed = nodes.some(({ decision }) => decision?.did === 'failed');
  const isLacking = hasFailed && !registry.digest;
  const other = otherInRegistry(origin);
  const newer = pushedNewer(origin);
  let crate = namedCrate(origin, (newer ?? registry).digest, t, newer?.tag);
  if (isLacking) crate = { ...crate, look: 'wanted', tag: pinned ? '' : tag, isTagGone: true };
  if (registry.state === 'unknown' || registry.state === 'unreachable')
    crate = { ...crate, text: t(`registry.${registry.state}`), tag: '' };
  const lock = secret && (secret.state === 'valid' ? 'unlocked' : 'locked');
  return {
    title: t(registry.isPrivate ? 'registry.private' : 'registry'),
    host: registry.host,
    name: origin.repository.split('/').at(-1)!,
    crate,
    other,
    badge: isLacking ? 'cross' : registry.digest ? lock : undefined,
    remark: registryRemark(origin, causeOf(origin), t),
  } as const;
}

function computerContent(origin: ImageOrigin, t: Say) {
  const { computer, registry, nodes } = origin;
  if (!computer) return undefined;
  const loaded = nodes.flatMap(({ cache }) => (cache?.isLoaded ? cache.digest : []));
  const { digest: pushed } = pushedNewer(origin) ?? registry;
  const isPushed = pushed !== undefined && computer.digest === pushed;
  return {
    crate: namedCrate(origin, computer.digest, t, computer.newerTag),
    remark: computerRemark(origin, causeOf(origin), t),
    isPushed,
    /** Why it cannot be pushed. */
    obstacle:
      isPushed || computer.commands.push
        ? undefined
        : { text: t(`${whyNoPush(origin)}.short`), tone: 'ink-2' },
    hasLoggedIn: isPushed && registry.isPrivate,
    hasLoadLine: loaded.length > 0 || !registry.digest || origin.policy === 'Never',
    isLoaded: loaded.some((digest) => digest === computer.digest),
    /** The form for what the image does opens from here, and not from the registry. */
    isDescribedHere: Boolean(computer.digest) && !registry.digest && registry.state !== 'removed',
  };
}

/** Chooses and words what the picture shows. */
export function contentOf(origin: ImageOrigin, t: Say) {
  const { groups, omitted } = groupNodes(origin.nodes);
  const nodes = groups.map((members) => nodeGroup(origin, members, t));
  const [computer, registry] = [computerContent(origin, t), registryContent(origin, t)];
  const crates = [computer?.crate, registry.crate, registry.other].concat(
    nodes.flatMap(({ cached, other }) => [cached, other]),
  );
  const [newest, second] = origin.digests.filter((each) => crates.some((c) => c?.digest === each));
  const footnotes = [
    omitted > 0 ? t('moreNodes', { count: omitted }) : [],
    origin.unscheduled > 0 ? t('unscheduled', { count: origin.unscheduled }) : [],
  ].flat();
  const legend = second
    ? crateOf(origin, newest!, origin.computer?.newerTag ?? origin.tag)
    : undefined;
  return { computer, registry, nodes, footnotes, legend };
}
