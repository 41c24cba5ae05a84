import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import type { DockerCall } from '../../../engine/api/DockerCall.ts';
import { isDockerCall } from '../../../engine/api/DockerCall.ts';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import type { Held, HeldWatch } from '../../../course/lessons/lecture/timed/HeldScript.ts';
import { HeldScript } from '../../../course/lessons/lecture/timed/HeldScript.ts';
import type { Exchange } from '../../../protocol/Exchange.ts';
import { isChange } from '../../../protocol/isChange.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { NotedScript, Script } from '../../../protocol/Script.ts';

/** The recorded commands up to a slide's moment, `end`. `free` has those that no action sends yet. */
export interface Tape {
  readonly all: readonly Exchange[];
  readonly free: Set<Exchange>;
  readonly end: number;
  readonly order: SendOrder;
}

/** A script with the recorded commands that it sends. Without `ok`, it did not reach its end. */
export interface Match {
  readonly script: Script;
  readonly sent: readonly Exchange[];
  readonly ok: boolean | undefined;
  readonly output: string;
  /** The files that it creates. Their content may be in its text. */
  readonly written: readonly string[];
}

function commandFor(held: Held, tickets: ReadonlyMap<HeldWatch, number>): ClusterCommand {
  if (held.is === 'request') return { do: 'request', ...held.request };
  if (held.is === 'cancel') return { do: 'cancel', ticket: tickets.get(held.watch)! };
  return { do: 'open', request: { do: 'request', ...held.watch.request } };
}

/** A build sends the times of its files, which differ in a replay and have no effect. */
function isSame(one: ClusterCommand, other: ClusterCommand): boolean {
  const timeless = (command: ClusterCommand): unknown =>
    JSON.parse(
      JSON.stringify(command, (key, value: unknown) => (key === 'modifiedAt' ? 0 : value)),
    );
  const isWrite =
    one.do === 'request' && isDockerCall(one) && (one.body as DockerCall).call === 'write';
  return isWrite ? equalJson(timeless(one), timeless(other)) : equalJson(one, other);
}

/** Within one microsecond a replay serves the oldest action first, so no other may come in between. */
function keepsOrder(next: Exchange, sent: readonly Exchange[], { all }: Tape): boolean {
  const before = all[next.index - all[0]!.index - 1];
  return sent.length === 0 || before === sent.at(-1) || before?.instant.at !== next.instant.at;
}

/** Runs a script against the recorded responses. Returns a match if it sends the recorded requests. */
export async function matchScript(noted: NotedScript, tape: Tape): Promise<Match | undefined> {
  const { from, until = Infinity } = noted;
  const candidates = [...tape.free].filter(
    ({ instant: { at }, command }) => at >= from && (at <= until || command.do === 'cancel'),
  );
  if (!candidates.some(({ command }) => command.do === 'request' || command.do === 'open'))
    return undefined;
  const script = new HeldScript(noted, candidates[0]!.instant.at, tape.order);
  const sent: Exchange[] = [];
  const tickets = new Map<HeldWatch, number>();
  const coming: { readonly before: number; readonly deliver: () => void }[] = [];
  const peek = (index: number, at: number): Promise<Held | undefined> => {
    coming.sort((a, b) => a.before - b.before);
    while (coming[0] && coming[0].before <= index) coming.shift()!.deliver();
    return script.peek(at);
  };
  for (const exchange of candidates) {
    const { index, instant, command, reply, watched, ticket } = exchange;
    const held = await peek(index, instant.at);
    if (!held || !isSame(commandFor(held, tickets), command)) continue;
    if (!keepsOrder(exchange, sent, tape)) break;
    script.take(held, instant.at);
    sent.push(exchange);
    if (held.is === 'request') {
      if (reply) coming.push({ ...reply, deliver: () => held.respond(reply.response) });
    } else if (held.is === 'cancel') held.watch.closed();
    else tickets.set(held.watch, ticket);
    for (const { before, event } of watched)
      if (held.is === 'open') coming.push({ before, deliver: () => held.watch.deliver(event) });
  }
  const rest = await peek(Infinity, Math.min(until, tape.end));
  const ok = rest ? undefined : script.ok;
  script.stop();
  // The line would claim something that did not happen, as `kubectl edit` does without its editor.
  const differs =
    ok === false || (until <= tape.end && rest && isChange(commandFor(rest, tickets)));
  if (sent.length === 0 || (noted.ok && differs)) return undefined;
  const files = Object.fromEntries(script.used);
  const { is, text, namespace } = noted;
  return {
    script: { is, text, namespace, files },
    sent,
    ok,
    output: script.output,
    written: [...script.written.keys()],
  };
}
