import type { HopName } from '../../../course/lessons/lecture/Lecture.ts';
import { isClient } from '../../base/story/actors.ts';
import { RUNNING } from '../../base/story/groups.ts';
import type { Hop } from '../../base/story/Hop.ts';

/** The hops that each name of a lecture file selects. */
export const HOP_NAMES: Readonly<Record<HopName, (hop: Hop) => boolean>> = {
  request: (h) => h.code.startsWith('request') && isClient(h.from),
  check: (h) => h.code.startsWith('checked'),
  store: (h) => h.code === 'store',
  append: (h) => h.code === 'raft.append',
  commit: (h) => h.code === 'raft.commit',
  answer: (h) => h.kind === 'response',
  watch: (h) => h.kind === 'watch',
  create: (h) => h.code === 'request.POST' && !isClient(h.from),
  bind: (h) => h.code === 'request.binding',
  assign: (h) => h.code === 'watch.kubelet',
  pull: (h) => h.verb === 'PullImage',
  start: (h) => h.verb === 'StartContainer',
  running: (h) => h.code === 'request.status' && h.params['note'] === RUNNING,
  event: (h) => h.code === 'event',
  stop: (h) => h.verb === 'StopContainer',
  exit: (h) => h.code === 'work.Exited',
  relay: (h) => h.code === 'call.kubelet',
  fault: (h) => /^work\.(Stopped|Started|Restarted|Killed|Partitioned|Healed)/.test(h.code),
  packet: (h) => h.kind === 'packet',
  rejection: (h) => h.code.startsWith('refused.') && isClient(h.to),
  failure: (h) => h.failed,
};
