import type { ImageOrigin, OriginNode, OriginPod } from '../../../../protocol/imageOrigin.ts';

/** What the picture has to explain. Each has a caption, `caption.CAUSE`. */
export type Cause = ReturnType<typeof causeOf>;

/** Returns the Pods that have a node. */
export function placedPods({ nodes }: ImageOrigin): readonly OriginPod[] {
  return nodes.flatMap(({ pods }) => pods);
}

/** Returns the digests that some Pods run, the newest first. */
export function digestsRun({ digests }: ImageOrigin, pods: readonly OriginPod[]) {
  return digests.filter((digest) => pods.some((pod) => pod.digest === digest));
}

/** Returns the user's later build with another tag, if the registry has it. */
export function pushedNewer({ computer, registry }: ImageOrigin) {
  return registry.otherTags.find(
    ({ tag, digest }) => tag === computer?.newerTag && digest === computer.digest,
  );
}

function whyAbsent(origin: ImageOrigin, failing: readonly OriginNode[]) {
  const { registry, computer, policy, pinned } = origin;
  const ignored = policy === 'Always' ? failing.flatMap(({ cache }) => cache ?? []) : [];
  if (registry.state === 'removed') return 'removed';
  if (registry.state === 'unreachable' && !ignored.some(({ isLoaded }) => isLoaded))
    return 'unreachable';
  if (ignored.length > 0) return 'alwaysAsks';
  if (computer?.digest && (!pinned || pinned === computer.digest)) return 'onlyLocal';
  return registry.otherTags.length > 0 || computer?.otherTags.length ? 'wrongTag' : 'missing';
}

/** A node's decision can be minutes old, so the cause is what would still stop its next try. */
function whyFailing(origin: ImageOrigin, failing: readonly OriginNode[]) {
  const { registry, secret, policy } = origin;
  if (registry.state === 'unknown') return 'failed';
  const lacksSecret = secret !== undefined && secret.state !== 'valid';
  const isCached = failing.every(({ cache }) => cache);
  if (policy === 'Never' && !isCached) return 'never';
  if (policy !== 'Always' && isCached) {
    const isLoaded = failing.every(({ cache }) => cache?.isLoaded);
    return lacksSecret && !isLoaded ? 'secret' : 'retrying';
  }
  if (!registry.digest) return whyAbsent(origin, failing);
  if (lacksSecret) return 'secret';
  return failing.some(({ decision }) => decision?.cause === 'other') ? 'failed' : 'retrying';
}

/** Returns the place at which a newer image than the running one has stopped, if there is one. */
function whyOutdated({ digests, registry, computer, nodes }: ImageOrigin, running: string) {
  const isNewer = (digest: string | undefined): boolean =>
    digest !== undefined && digests.indexOf(digest) < digests.indexOf(running);
  if (nodes.some(({ cache, pods }) => pods.length > 0 && isNewer(cache?.digest)))
    return 'newerInCache';
  if (isNewer(registry.digest)) return 'newerInRegistry';
  return isNewer(computer?.digest) ? 'newerOnComputer' : undefined;
}

function howObtained({ nodes, registry, secret }: ImageOrigin) {
  const used = nodes.filter(({ pods }) => pods.length > 0);
  const hasPulled = used.some(({ decision }) => decision?.did === 'pulled');
  if (!hasPulled && used.every(({ cache }) => cache?.isLoaded)) return 'loaded';
  if (!registry.digest && registry.state !== 'unknown') return 'onlyCached';
  if (secret?.state === 'valid') return 'unlocked';
  return hasPulled ? 'pulled' : 'cached';
}

/** Returns the one thing that matters most about an image: a failure, a surprise, or else how it arrived. */
export function causeOf(origin: ImageOrigin) {
  if (!origin.isValidName) return 'invalid';
  const pods = placedPods(origin);
  if (pods.length === 0) return origin.unscheduled > 0 ? 'unscheduled' : 'noPods';
  const isCurrent = (pod: OriginPod): boolean => pod.image === origin.image;
  const failing = origin.nodes.filter((node) => node.pods.some((p) => p.failure && isCurrent(p)));
  const current = pods.filter(isCurrent);
  if (current.some(({ failure, policy }) => failure && policy === origin.policy))
    return whyFailing(origin, failing);
  if (failing.length > 0) return 'oldPolicy';
  const [running, other] = digestsRun(origin, current);
  if (other) return 'mixed';
  if (current.some((pod) => pod.digest && pod.class === 'failed')) return 'crashes';
  if (current.length < pods.length) return 'rollout';
  if (origin.nodes.some(({ decision }) => decision?.did === 'pulling')) return 'pulling';
  if (!running) return 'notStarted';
  if (origin.pinned) return 'pinned';
  if (origin.computer?.newerTag) return pushedNewer(origin) ? 'tagInRegistry' : 'tagOnComputer';
  return whyOutdated(origin, running) ?? howObtained(origin);
}
