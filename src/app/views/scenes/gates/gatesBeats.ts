import type {
  AddedField,
  Gate,
  ObjectField,
  Passage,
  WebhookVerdict,
} from '../../../../protocol/scenes.ts';
import { GATES } from '../../../../protocol/scenes.ts';
import type { SketchBeat } from '../stage/SketchBeat.ts';

export type GateState = 'passed' | 'open' | 'refused' | 'skipped' | 'shut';

/** What one beat of a request draws. */
export interface GatesBeat extends SketchBeat<Gate | 'stored' | 'refused'> {
  /** The index of the gate at which the request stands; behind the last, their number. */
  readonly place: number;
  readonly gates: readonly GateState[];
  readonly written: readonly ObjectField[];
  /** The path of the written field that has caused the refusal. */
  readonly wrong: string | undefined;
  /** The added fields that are shown, once the request has passed that gate. */
  readonly added: readonly AddedField[];
  /** The webhook that is asked, or that has refused the request. */
  readonly webhook: WebhookVerdict | undefined;
}

/** Takes the place of the plugin in a field that a webhook has set. */
export const WEBHOOK = 'webhook';

/** Fields that readers know, which are shown before others. */
const FAMILIAR = [
  'image',
  'containerPort',
  'requests.cpu',
  'requests.memory',
  'replicas',
  'port',
  'restartPolicy',
  'imagePullPolicy',
  'type',
  'serviceAccountName',
  'tolerations',
];
/** The card's title has the object's name, and a container's says little. */
const NAMES = /^metadata\.(?:name|generateName)$|containers\[\d+\]\.name$/;
const WRITTEN_MAX = 2;
const ADDED_MAX = 4;
const REASONS: Readonly<Record<string, string>> = {
  AlreadyExists: 'exists',
  NotFound: 'missing',
  Conflict: 'conflict',
};

/** Returns the fields with the familiar ones first and metadata last, each name once. */
function ranked<F extends ObjectField>(fields: readonly F[]): readonly F[] {
  const rank = ({ name, path }: F): number =>
    FAMILIAR.includes(name)
      ? FAMILIAR.indexOf(name)
      : FAMILIAR.length + Number(path.startsWith('metadata'));
  return fields
    .filter((f, i) => fields.findIndex(({ name }) => name === f.name) === i)
    .sort((a, b) => rank(a) - rank(b));
}

/** Adds the name of its parent to a field whose own name would mislead: `requests.cpu`, `httpGet.port`. */
function qualified(field: ObjectField): ObjectField {
  const name = /\b(?:requests|limits|httpGet|tcpSocket|grpc)\.[^.]+$/.exec(field.path)?.[0];
  return name ? { ...field, name } : field;
}

/** Returns the field that validation or admission has refused. */
function causeOf({ written, invalid, cause }: Passage): ObjectField | undefined {
  return written.find((f) => f.path === invalid[0]?.path) ?? cause;
}

function writtenShown(p: Passage): readonly ObjectField[] {
  const cause = causeOf(p);
  const wrong = cause && qualified(cause);
  const others = ranked(
    p.written.map(qualified).filter((f) => f.name !== wrong?.name && !NAMES.test(f.path)),
  );
  return wrong ? [...others.slice(0, WRITTEN_MAX - 1), wrong] : others.slice(0, WRITTEN_MAX);
}

/** Returns defaults, then fields of admission, half of each if there are enough. Patches of `asked` displace both. */
function addedShown({ added }: Passage, asked: readonly WebhookVerdict[]): readonly AddedField[] {
  const patched = asked.flatMap(({ patch }) => patch.map((f) => ({ ...f, plugin: WEBHOOK })));
  const room = Math.max(0, ADDED_MAX - patched.length);
  const defaults = ranked(added.filter((f) => f.plugin === ''));
  const admitted = ranked(added.filter((f) => f.plugin !== ''));
  const first = defaults.slice(0, Math.max(room / 2, room - admitted.length));
  return [...[...first, ...admitted].slice(0, room), ...patched.slice(-ADDED_MAX)];
}

export const isWebhookGate = (gate: string): gate is WebhookVerdict['gate'] =>
  gate === 'mutating' || gate === 'validating';

/** Returns the gates that are drawn. Those of webhooks are there only if one was called. */
export function gatesOf({ webhooks }: Passage): readonly Gate[] {
  return GATES.filter((gate) => !isWebhookGate(gate) || webhooks.some((w) => w.gate === gate));
}

function passing(p: Passage, gate: Exclude<Gate, WebhookVerdict['gate']>): string {
  const unbound = p.groups.includes('system:masters') ? 'masters' : 'other';
  return {
    who: p.proof,
    may: p.role ? 'role' : unbound,
    fill: p.added.length > 0 ? 'added' : 'none',
    valid: 'all',
    limits: p.quota ? 'quota' : 'none',
  }[gate];
}

function ending({ refusedAt, plugin, quota, reason, key, verb }: Passage): string {
  if (!refusedAt) return key === '' ? 'nothing' : verb === 'delete' ? 'deleted' : 'key';
  if (plugin !== '') return plugin === 'ResourceQuota' && quota ? 'quota' : 'plugin';
  if (refusedAt === 'store') return REASONS[reason] ?? 'other';
  return { fill: 'unreadable', valid: 'invalid' }[refusedAt as string] ?? refusedAt;
}

/** Returns a beat for each gate that a request has passed, and one for its end. */
export function gatesBeats(p: Passage): readonly GatesBeat[] {
  const { user, role, verb, resource, plugin, code, passed, refusedAt, webhooks } = p;
  const params = {
    user,
    role,
    verb,
    resource,
    plugin,
    code,
    added: p.added.length,
    count: Math.max(1, p.invalid.length),
  };
  const gates = gatesOf(p);
  const beatAt = (
    place: number,
    step: GatesBeat['step'],
    says: string,
    webhook?: WebhookVerdict,
  ): GatesBeat => {
    const asked = webhook
      ? webhooks.slice(0, webhooks.indexOf(webhook) + 1)
      : webhooks.filter(({ gate }) => gates.indexOf(gate) < place);
    return {
      step,
      says,
      params: webhook ? { ...params, webhook: webhook.name } : params,
      place,
      gates: gates.map((gate, i): GateState => {
        if (i === place) return step === 'refused' ? 'refused' : 'open';
        return i > place ? 'shut' : passed.includes(gate) ? 'passed' : 'skipped';
      }),
      written: writtenShown(p),
      wrong: step === 'refused' ? causeOf(p)?.path : undefined,
      added: passed.includes('fill') && place >= gates.indexOf('fill') ? addedShown(p, asked) : [],
      webhook,
    };
  };
  const refusing = refusedAt && isWebhookGate(refusedAt) ? webhooks.at(-1) : undefined;
  const end = refusedAt && refusedAt !== 'store' ? gates.indexOf(refusedAt) : gates.length;
  return [
    ...gates.flatMap((gate, place) => {
      if (!isWebhookGate(gate))
        return passed.includes(gate) ? beatAt(place, gate, passing(p, gate)) : [];
      return webhooks
        .filter((webhook) => webhook.gate === gate && webhook !== refusing)
        .map((webhook) => beatAt(place, gate, webhook.result, webhook));
    }),
    beatAt(end, refusedAt ? 'refused' : 'stored', refusing?.result ?? ending(p), refusing),
  ];
}
