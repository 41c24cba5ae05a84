import type { ToPage } from '../../protocol/messages.ts';
import { Host } from '../../worker/Host.ts';
import { QUESTIONS } from '../../worker/questions.ts';
import { bootedOrigin } from './booted.ts';

/** Returns a host that has all questions, and restores the clusters that it starts. */
export function testHost(post: (message: ToPage) => void, clock: () => number): Host {
  const host = new Host(post, clock, QUESTIONS);
  host.boots = bootedOrigin;
  return host;
}
