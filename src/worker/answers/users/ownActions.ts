import type {
  ClusterCommand,
  Fault,
  LoadCommand,
  RecordedCommand,
  RequestCommand,
} from '../../../engine/api/ClusterCommand.ts';
import type { Node } from '../../../engine/api/core/node/fields.ts';
import { SPIKE_US } from '../../../engine/api/loadLimits.ts';
import { CONTROL_PLANE_TARGET, zoneOfTarget } from '../../../engine/api/machines.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { isChange } from '../../../protocol/isChange.ts';
import type { UsersMark } from '../../../protocol/users.ts';
import { isDnsFault } from '../../run/dnsFault.ts';
import { requested } from '../../run/lastAction.ts';
import { isBeforeFaultEnd } from '../../run/lastChange.ts';
import { isWrite } from '../effects/actions.ts';

type Words = Omit<UsersMark, 'at' | 'isOwn'>;

/** Requests that follow each other within this time are one action. A drain retries every 5 s. */
const TOGETHER_US = 2 * SECOND;
const RETRY_US = 8 * SECOND;

const FAULTS = { restart: 'restart', partition: 'cutOff', link: 'slow', heal: 'repair' } as const;

function ofFault(fault: Fault): Words {
  const { kind, target } = fault;
  const [machine = '', part] = target.split('/');
  const zone = zoneOfTarget(target);
  const name = zone ?? part ?? machine;
  if (kind === 'kill-container') return { kind: 'kill', name };
  if (kind === 'pressure') return { kind: fault.available ? 'fault' : 'repair', name };
  if (kind !== 'stop' && kind !== 'start') return { kind: FAULTS[kind], name };
  const what =
    target === CONTROL_PLANE_TARGET ? 'plane' : zone ? 'zone' : part ? 'program' : 'node';
  return { kind: `${what}${kind === 'stop' ? 'Off' : 'On'}`, name };
}

function ofRequest(request: RequestCommand): Words | undefined {
  const { target, subresource } = requested(request);
  if (!target) return undefined;
  const { name, resource } = target;
  if (subresource === 'eviction') return { kind: 'drain', name };
  if (request.method === 'DELETE') return { kind: 'delete', name };
  if (request.method === 'POST') return { kind: 'create', name };
  const cordons =
    resource === 'nodes' ? (request.body as Node | undefined)?.spec?.unschedulable : undefined;
  return { kind: cordons === undefined ? 'edit' : cordons ? 'cordon' : 'uncordon', name };
}

/** A puzzle does not say what was broken. */
function ofBreak({ step, fault, machine }: Extract<ClusterCommand, { do: 'break' }>): Words {
  if (step === 'puzzle') return { kind: 'fault', name: '' };
  if (isDnsFault(fault)) return { kind: step === 'mend' ? 'dnsRepaired' : 'dnsBroken', name: '' };
  return { kind: step === 'mend' ? 'repair' : 'fault', name: machine };
}

/** Returns whether two loads send the same request from the same place. */
export function isSameAim(one: LoadCommand, other: LoadCommand): boolean {
  return one.pod === other.pod && one.command.join() === other.command.join();
}

function ofLoad(load: LoadCommand, running: LoadCommand | undefined): Words {
  if (load.spike) return { kind: 'spike', name: '' };
  const isNewRate = running && isSameAim(load, running) && running.perSecond !== load.perSecond;
  return isNewRate
    ? { kind: 'rate', name: '', count: load.perSecond }
    : { kind: 'start', name: '' };
}

function wordsOf(recorded: RecordedCommand, running: LoadCommand | undefined): Words | undefined {
  const { command: c } = recorded;
  if (c.do === 'load') return ofLoad(c, running);
  if (c.do === 'stopLoad') return { kind: 'stop', name: '' };
  if (!isChange(c) || !isWrite(recorded)) return undefined;
  if (c.do === 'request') return ofRequest(c);
  if (c.do === 'fault') return ofFault(c.fault);
  if (c.do === 'break') return ofBreak(c);
  if (c.do === 'proxyMode') return { kind: 'mode', name: c.mode };
  if (c.do === 'addWorker') return { kind: 'nodeAdded', name: '' };
  if (c.do === 'removeWorker') return { kind: 'nodeRemoved', name: c.machine };
  if (c.do === 'describeImage') return { kind: 'edit', name: c.image };
  return 'machine' in c ? { kind: 'edit', name: c.machine } : undefined;
}

/** One action, with the names of all objects that it has written, and the time of its last command. */
export interface Action {
  mark: UsersMark;
  readonly names: string[];
  until: number;
}

const WRITES = new Set<Words['kind']>(['create', 'edit', 'delete', 'cordon', 'uncordon', 'drain']);

/** Adds a write to the action before it, if it belongs to that. */
function joins(last: Action | undefined, { kind, name }: Words, at: number): boolean {
  if (!last || !WRITES.has(kind) || !WRITES.has(last.mark.kind)) return false;
  const isDrain = kind === 'drain' && ['cordon', 'drain'].includes(last.mark.kind);
  if (at - last.until > (isDrain ? RETRY_US : TOGETHER_US)) return false;
  if (isDrain) last.mark = { ...last.mark, kind };
  last.names.push(name);
  last.until = at;
  return true;
}

/** Returns the user's actions between two moments, oldest first. The end of a spike counts as one. */
export function ownActions(
  commands: readonly RecordedCommand[],
  from: number,
  now: number,
): readonly Action[] {
  const all: Action[] = [];
  const add = (words: Words, at: number): void =>
    void all.push({ mark: { at, isOwn: true, ...words }, names: [words.name], until: at });
  let running: LoadCommand | undefined;
  let spikeEnd = Infinity;
  let isInFault = false;
  const endSpike = (at: number): void => {
    if (spikeEnd > at) return;
    add({ kind: 'spikeEnd', name: '' }, spikeEnd);
    spikeEnd = Infinity;
  };
  for (const [n, recorded] of commands.entries()) {
    const { command, at } = recorded;
    endSpike(at);
    const words = at >= from && !isInFault && wordsOf(recorded, running);
    if (words && !joins(all.at(-1), words, at)) add(words, at);
    if (command.do === 'break') isInFault = isBeforeFaultEnd(commands, n);
    if (command.do !== 'load' && command.do !== 'stopLoad') continue;
    running = command.do === 'load' ? command : undefined;
    spikeEnd = running?.spike ? at + SPIKE_US : Infinity;
  }
  endSpike(now);
  return all.filter(({ mark }) => mark.at >= from);
}
