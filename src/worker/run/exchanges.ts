import type { Exchange } from '../../protocol/Exchange.ts';
import { Run } from './Run.ts';

type Open = { -readonly [K in keyof Exchange]: Exchange[K] };

/**
 * Replays a range of a run's commands on a copy, and returns each with its response. `isExact` is
 * false if another release recorded the run, so that a new cluster may take a different course.
 */
export function exchanges(run: Run, range: { readonly from: number; readonly to: number }) {
  const commands = run.commands.slice(0, range.to);
  const byTicket = new Map<number, Open>();
  let isExact = !run.isFromOtherEngine;
  const first = commands[range.from];
  if (!first) return { all: [], isExact };
  const { cluster } = run.copy(first.at) ?? new Run(run.cluster.config);
  const { sim } = cluster;
  const waiting = new Set<number>();
  let index = commands.findIndex((c) => c.seq >= sim.seq);
  cluster.kubectl.listener = {
    answered(ticket, { code, body, headers, denied }) {
      if (!waiting.delete(ticket)) return;
      byTicket.get(ticket)!.reply = { before: index, response: { code, body, headers }, denied };
    },
    streamed(ticket, step) {
      if ('response' in step || step.step !== 'event') return;
      byTicket.get(ticket)?.watched.push({ before: index, event: step.reply.event });
    },
  };
  for (index = Math.max(0, index); index < commands.length; index++) {
    const { command, at, step, seq, reads } = commands[index]!;
    let events = 0;
    while (sim.steps < step && sim.step(at)) if (sim.now === at) events++;
    sim.idleUntil(at);
    isExact &&= sim.seq === seq;
    const instant = sim.queue.peekAt() === at ? { at, events } : { at };
    const ticket = cluster.refusal(command) === undefined ? cluster.command(command) : -index;
    if (index < range.from) continue;
    byTicket.set(ticket, { index, command, reads, instant, ticket, watched: [] });
    if (command.do === 'request') waiting.add(ticket);
  }
  while (waiting.size > 0) if (!sim.step(run.cluster.sim.now)) break;
  return { all: [...byTicket.values()] as readonly Exchange[], isExact };
}
