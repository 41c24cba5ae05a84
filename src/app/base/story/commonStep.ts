import { summaryOf } from './groups.ts';
import type { Hop, Story } from './Hop.ts';

/** A step that is the same in most stories, whatever the user has written. */
export interface CommonStep {
  readonly topic: string;
  /** Telling it would delay what is particular to the story. */
  readonly delays: boolean;
}

/** The number of captions that may precede what is particular to a manifest. */
const OPENING_MAX = 2;
/** A Pod that comes later than this after its workload is news, such as a Job's next try, µs. */
const AT_ONCE_US = 1e6;

/** Returns whether a controller's new object only continues the way from a new workload to its Pods. */
function followsWorkload({ n, at, params: { kind } }: Hop, { hops }: Story): boolean {
  const creates = (hop: Hop): boolean =>
    hop.n < n && hop.code === 'request.POST' && at - hop.at < AT_ONCE_US;
  return (kind === 'ReplicaSet' || kind === 'Pod') && hops.some(creates);
}

/** Returns the topic of a step on a request's way to the component that acts on it. */
function openingTopic(hop: Hop, story: Story): string | undefined {
  const { code } = hop;
  const summary = summaryOf(hop);
  if (code.startsWith('checked')) return 'checked';
  if (code.startsWith('watch')) return 'watch';
  if (code === 'answered' || code === 'answered.done') return 'answered';
  if (summary === 'group.etcd' || code === 'storeAgain') return 'etcd';
  if (summary === 'group.further') return 'further';
  return summary === 'group.creates' && followsWorkload(hop, story) ? 'creates' : undefined;
}

/** Returns the common step that a hop's caption tells, if any. `captions` have come before it. */
export function commonStepOf(hop: Hop, story: Story, captions: number): CommonStep | undefined {
  if (hop.failed || hop.n === 1) return undefined;
  const opening = openingTopic(hop, story);
  if (opening) return { topic: opening, delays: captions >= OPENING_MAX };
  if (summaryOf(hop) === 'group.container') return { topic: 'container', delays: false };
  const prepares = hop.verb === 'RunPodSandbox' || hop.verb === 'PullImage';
  return prepares ? { topic: hop.verb, delays: false } : undefined;
}
