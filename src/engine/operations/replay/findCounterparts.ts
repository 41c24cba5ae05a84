import { ipv4Number, ipv4Text } from '../../go/ip.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { portRange } from '../../api/core/service/allocate.ts';
import type { Service } from '../../api/core/service/fields.ts';
import { isInRange, SERVICE_CIDR, serviceRange } from '../../api/core/service/serviceRange.ts';
import type { Counterparts, Mention } from '../../api/counterparts.ts';
import { wordsIn } from '../../api/counterparts.ts';
import { isDockerCall } from '../../api/DockerCall.ts';
import { NAME_ALPHABET } from '../../api/meta/names.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { prefixEnd, prefixOf } from '../../apiserver/storage.ts';
import type { ReplayingCluster } from './ReplayingCluster.ts';
import { dockerCounterparts } from './dockerCounterparts.ts';
import { Draws } from './Draws.ts';

const SUFFIX = 5;
/** A generated name of this length may have lost the dash before its suffix. */
const NAME_MAX = 63;
/** A Service's addresses are drawn at most this long after its uid, also in the recording. */
const NEAR_DRAWS = 2000;
/** Each unknown name costs a pass over the draws, so only so many of one text are looked up. */
const WORDS_MAX = 200;

/** Returns true for a Pod that suits a command better than others. */
export type Preference = (pod: Pod) => boolean;

interface Search extends Mention {
  readonly cluster: ReplayingCluster;
  readonly draws: () => Draws;
  /** The names that are already the counterparts of others. */
  readonly taken: ReadonlySet<string>;
  readonly preferences: readonly Preference[];
}

/** Returns the stored objects of a resource whose `namespace/name` begins with a prefix. */
export function storedBelow<T extends KubeObject>(
  cluster: ReplayingCluster,
  resource: string,
  prefix = '',
) {
  const from = prefixOf(resource, '') + prefix;
  // `etcdctl put` can store any text.
  return (cluster.stored(from, prefixEnd(from)) as readonly T[]).filter((o) => o.metadata?.name);
}

function looksGenerated(word: string): boolean {
  const hasSuffix = word.at(-SUFFIX - 1) === '-' || word.length === NAME_MAX;
  return hasSuffix && Array.from(word.slice(-SUFFIX)).every((c) => NAME_ALPHABET.includes(c));
}

/** Dots separate words, so a name with dots is known by its last part. */
const wordOf = (pod: Pod): string => pod.metadata!.name!.split('.').at(-1)!;

/** Events tell of a Pod for an hour after it is gone. */
function hasEvents(cluster: ReplayingCluster, word: string, sibling: Pod): boolean {
  const { namespace, name } = sibling.metadata!;
  const prefix = `${namespace}/${name!.slice(0, -SUFFIX)}${word.slice(-SUFFIX)}.`;
  return storedBelow(cluster, 'events', prefix).length > 0;
}

function findPod(word: string, known: string | undefined, search: Search): string | undefined {
  const { cluster, taken, existed, preferences } = search;
  const stem = word.slice(0, -SUFFIX);
  const siblings = storedBelow<Pod>(cluster, 'pods').filter(
    (pod) => wordOf(pod).slice(0, -SUFFIX) === stem,
  );
  const exists = siblings.some((pod) => wordOf(pod) === (known ?? word));
  if (exists && (known || !taken.has(word))) return known ?? word;
  let pods = siblings.filter((pod) => pod.metadata!.generateName && !taken.has(wordOf(pod)));
  if (!pods[0] || (!existed && !taken.has(word) && hasEvents(cluster, word, pods[0]))) return known;
  const draws = search.draws();
  const places = draws.placesOfSuffix(word.slice(-SUFFIX));
  // A suffix that was never drawn is a typing mistake, or part of a name such as `web-https`.
  const isPodName = pods[0].metadata!.labels?.['pod-template-hash'] !== undefined;
  if (places.length === 0 && !(isPodName && (existed || !draws.isComplete))) return known;
  for (const suits of preferences) if (pods.some(suits)) pods = pods.filter(suits);
  const ranked = pods.map((pod) => ({ pod, distance: draws.distance(pod, places) }));
  return wordOf(ranked.sort((a, b) => a.distance - b.distance)[0]!.pod);
}

function findAddress(word: string, { cluster, taken, draws }: Search): string | undefined {
  const isPort = word.startsWith(':');
  const { dynamic, last } = isPort ? portRange({}) : serviceRange(SERVICE_CIDR);
  const recorded = isPort ? Number(word.slice(1)) : ipv4Number(word);
  if (recorded < dynamic || recorded > last) return undefined;
  const addresses = storedBelow<Service>(cluster, 'services').flatMap((service) => {
    const { ports = [], clusterIP = '' } = service.spec ?? {};
    const numbers = isPort ? ports.map(({ nodePort = 0 }) => nodePort) : [ipv4Number(clusterIP)];
    return numbers
      .filter((number) => number >= dynamic)
      .map((number) => ({ service, text: isPort ? `:${number}` : ipv4Text(number) }))
      .filter(({ text }) => !taken.has(text));
  });
  if (addresses.some(({ text }) => text === word)) return word;
  const places = draws().placesOf([recorded - dynamic], last - dynamic + 1);
  return addresses
    .map(({ service, text }) => ({ text, distance: draws().distance(service, places) }))
    .filter(({ distance }) => distance <= NEAR_DRAWS)
    .sort((a, b) => a.distance - b.distance)[0]?.text;
}

/**
 * Adds the counterparts of the generated names in a text to those that are known. A Pod's is the
 * Pod of the same owner that was created at the nearest point of the run. No two names share a
 * counterpart, and a name keeps its own, unless that is gone although the original still existed.
 */
export function findCounterparts(
  cluster: ReplayingCluster,
  mention: Mention,
  given: Counterparts,
  preferred: readonly Preference[] = [],
): Counterparts {
  const { command } = mention;
  const isDocker = command?.do === 'request' && isDockerCall(command);
  const known = isDocker ? dockerCounterparts(cluster, command, given, mention.resolved) : given;
  const words = wordsIn(mention.text);
  const services = serviceRange(SERVICE_CIDR);
  const generated = [...words].filter((word) =>
    looksGenerated(word)
      ? mention.existed || !known[word]
      : (word.startsWith(':') || isInRange(services, word)) && !known[word],
  );
  if (generated.length === 0) return known;
  let sequence: Draws | undefined;
  const draws = (): Draws => (sequence ??= new Draws(cluster.config.seed, cluster.sim.prng));
  const preferences: readonly Preference[] = [
    ({ metadata }) => words.has(metadata!.namespace!),
    ({ metadata }) => metadata!.namespace === (mention.namespace ?? 'default'),
    ({ metadata }) => metadata!.deletionTimestamp === undefined,
    ...preferred,
  ];
  const names = { ...known };
  for (const word of generated.slice(0, WORDS_MAX)) {
    const taken = new Set(Object.values(names));
    const search = { ...mention, cluster, draws, preferences, taken };
    const found = looksGenerated(word)
      ? findPod(word, names[word], search)
      : findAddress(word, search);
    if (found) names[word] = found;
  }
  return names;
}
