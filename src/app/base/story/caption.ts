import type { TextKeys } from '../kit/translate.ts';
import { literals } from '../../../protocol/markup.ts';
import { binaryOf, isClient, machineOf } from './actors.ts';
import { isPerPod, summaryOf } from './groups.ts';
import type { Hop } from './Hop.ts';

/** The injected translation functions that captions use. */
export interface Words {
  readonly t: (key: TextKeys['story'], params: Readonly<Record<string, string | number>>) => string;
  readonly exists: (key: string) => key is TextKeys['story'];
}

/** A process as a sentence names it: `the kubelet on worker-2`. */
export function who(actor: string, w: Words): string {
  const binary = binaryOf(actor);
  const machine = machineOf(actor);
  if (isClient(actor)) return w.t('who.client', { binary, machine });
  if (binary === 'kube-controller-manager') return w.t('who.manager', {});
  if (binary === 'kube-scheduler') return w.t('who.scheduler', {});
  return w.t(binary === 'kubelet' ? 'who.kubelet' : 'who.component', { binary, machine });
}

/** One end of a hop, where it has several. Packets go from machine to machine, not to a process. */
function end(actors: readonly string[], one: string, w: Words): string {
  const several = new Set(actors).size > 1;
  if (binaryOf(one) === 'kernel') return several ? w.t('who.nodes', {}) : machineOf(one);
  return several ? w.t('who.several', { binary: binaryOf(one) }) : who(one, w);
}

const countOf = (h: Hop): number => h.objects?.length ?? h.count;

/**
 * Returns the caption's key: the hop's own, or that of its family when a code is not known by
 * itself.
 */
function keyOf(h: Hop, w: Words): TextKeys['story'] {
  const variant = h.code.startsWith('call.') ? h.verb : h.params['reason'];
  const own = variant === undefined ? h.code : `${h.code}.${variant}`;
  for (const code of [own, h.code]) {
    if (!w.exists(code)) continue;
    const many = countOf(h) > 1 ? '.many' : '';
    const bare = h.params['note'] === '' ? '.bare' : '';
    const endings = [many + bare, many, bare].filter((ending) => ending !== '');
    return endings.map((ending) => code + ending).find(w.exists) ?? code;
  }
  const family = h.code.slice(0, h.code.indexOf('.'));
  return w.exists(family) ? family : 'any';
}

const READY = /^(\d+\/\d+) ready$/;

/** Returns a hop's note. It keeps Kubernetes' wording; only a ready count is translated. */
function noteOf(h: Hop, w: Words): string | number {
  const { note = '' } = h.params;
  // The options after the image's name are command syntax, which a user of the form has never seen.
  if (h.code === 'work.ImageDescribed') return String(note).split(' ')[0]!;
  const [, of] = READY.exec(String(note)) ?? [];
  return of === undefined ? note : w.t('ready', { of });
}

/** Returns what a hop did in one sentence; with `grouped`, what the group that it begins does. */
export function caption(hop: Hop, w: Words, grouped = false): string {
  const first = { count: 1, pairs: hop.pairs.slice(0, 1), objects: [hop.object] };
  const h = grouped && isPerPod(hop) ? { ...hop, ...first } : hop;
  const ends = { from: h.pairs.map((p) => p.from), to: h.pairs.map((p) => p.to) };
  const many = h.pairs.length > 1 && h.count > 1 && binaryOf(h.to) !== 'kernel';
  const from = end(ends.from, h.from, w);
  const to = many ? binaryOf(h.to) : end(binaryOf(h.to) === 'kernel' ? ends.to : [], h.to, w);
  const stays = h.code === 'packet' && h.count === 1 && from === to;
  const group = grouped ? summaryOf(h) : undefined;
  const summary =
    group === 'group.packets' && h.from === h.to ? (`${group}.within` as const) : group;
  const text = w.t(summary ?? (stays ? 'packet.within' : keyOf(h, w)), {
    ...literals({ ...h.params, note: noteOf(h, w) }),
    verb: h.verb,
    num: h.num,
    count: countOf(h),
    from,
    to,
    binary: binaryOf(h.from),
    machine: machineOf(h.from),
    target: machineOf(h.to),
  });
  // A refused POST has no name in its path.
  return text.replace(' ``', '').replace(/^(\**)the /, '$1The ');
}
