import { API_PORT } from '../../engine/api/kubeconfig/clusterEndpoint.ts';
import type { Flight } from '../../engine/network/path/Flight.ts';
import type { Arrived, Returned } from '../../engine/network/sockets/messages.ts';
import type { TraceRow } from '../../engine/sim/Trace.ts';

interface HopBody {
  readonly place?: string;
  readonly what?: string;
  readonly rules?: readonly { readonly chain?: string }[];
}

interface PacketBody extends Pick<Flight, 'packet'> {
  readonly payload: Partial<Arrived & Returned>;
}

interface Body {
  readonly hops?: readonly HopBody[];
  /** A call over CRI. */
  readonly call?: string;
  readonly key?: string;
  readonly image?: string;
  readonly container?: { readonly name?: string };
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly target?: { readonly name?: string };
  readonly spec?: {
    readonly replicas?: number;
    readonly nodeName?: unknown;
    readonly schedulingGates?: readonly ({ readonly name?: unknown } | null)[] | null;
  };
  readonly status?: StatusBody;
}

interface StatusBody {
  readonly phase?: string;
  readonly replicas?: number;
  readonly readyReplicas?: number;
  readonly updatedReplicas?: number;
  readonly containerStatuses?: readonly ContainerBody[];
  readonly conditions?: readonly { readonly type?: string; readonly status?: string }[];
}

interface ContainerBody {
  readonly ready?: boolean;
  readonly state?: {
    readonly waiting?: { readonly reason?: string };
    readonly terminated?: { readonly reason?: string; readonly exitCode?: number };
    readonly running?: object;
  };
}

/** Longer texts are shown in full only when the message is opened. */
const LONGEST = 280;
const CONDITIONS_MAX = 2;
const CHANGES = new Set(['PUT', 'PATCH']);

/** Leaves out the middle of a long message: its cause is often at the end. */
function shortened(text: string): string {
  const [line = ''] = text.split('\n', 1);
  return line.length <= LONGEST ? line : `${line.slice(0, LONGEST - 100)} … ${line.slice(-97)}`;
}

function containerWord(c: ContainerBody): string {
  const { waiting, terminated, running } = c.state ?? {};
  if (terminated) return `${terminated.reason ?? 'Terminated'} (${terminated.exitCode ?? 0})`;
  if (running) return c.ready ? 'Running, ready' : 'Running';
  return waiting?.reason ?? '';
}

/** Conditions that a patch sets, not those that it only names to keep their order. */
function conditionsNote(s: StatusBody): readonly string[] {
  const set = (s.conditions ?? []).filter((c) => c.status !== undefined);
  return set.map((c) => `${c.type}=${c.status}`);
}

/** Summarises a status in a few Kubernetes terms. */
function statusNote(s: StatusBody, wanted = 0): string {
  const words = [...new Set((s.containerStatuses ?? []).map(containerWord))];
  const present = words.filter((w) => w !== '');
  const set = conditionsNote(s);
  if (present.includes('Running, ready') && set.includes('Ready=False')) return 'Ready=False';
  if (present.includes('ContainerCreating')) {
    return [...present, ...set.filter((c) => c.startsWith('PodReadyTo'))].join(', ');
  }
  if (present.length > 0) return present.join(', ');
  if (s.phase !== undefined) return s.phase;
  if (s.replicas !== undefined)
    return `${s.readyReplicas ?? 0}/${Math.max(s.replicas, wanted)} ready`;
  const ready = set.find((c) => c.startsWith('Ready='));
  return ready ?? set.slice(0, CONDITIONS_MAX).join(', ');
}

/** Names the field that keeps a new Pod from the scheduler. The Pod has not been validated yet. */
function newPodNote({ nodeName, schedulingGates }: NonNullable<Body['spec']>): string {
  const gate = schedulingGates?.[0]?.name;
  if (typeof gate === 'string') return `schedulingGates ${gate}`;
  return typeof nodeName === 'string' && nodeName !== '' ? `nodeName ${nodeName}` : '';
}

/** Returns the NetworkPolicies that dropped a packet, if any did. */
function droppedBy(hops: readonly HopBody[]): string {
  const last = hops.at(-1);
  if (last?.place !== 'NetworkPolicy' || last.what !== 'DROP') return '';
  return (last.rules ?? []).map((r) => r.chain ?? '').join(', ');
}

/** A Pod's request arrives as text, and a script may have written anything in it. */
function textNote(r: TraceRow, text: string): string {
  try {
    const note: unknown = traceNote({ ...r, body: Object(JSON.parse(text)) });
    return typeof note === 'string' ? note : '';
  } catch {
    return '';
  }
}

/** Returns whether a packet is part of a Pod's request to the Service `kubernetes`, or of a webhook's call. */
function carriesApi({ object, body }: TraceRow): boolean {
  const { packet, payload } = (body ?? {}) as Partial<PacketBody>;
  if (payload?.client?.isReview ?? payload?.isReview) return true;
  const isRequest = object.endsWith(':443') && packet?.dport === API_PORT;
  return isRequest || (object.includes(`:${API_PORT} >`) && packet?.sport === 443);
}

/**
 * Summarises a message's payload for captions: the node of a binding, the reason of an event, the
 * state in a status. Names and words are Kubernetes' own, the same in each language.
 */
export function traceNote(r: TraceRow): string {
  if (typeof r.body === 'string' && r.kind === 'request' && r.pod) return textNote(r, r.body);
  if (typeof r.body === 'string') return shortened(r.body);
  if (r.kind === 'response' && r.num >= 400)
    return shortened((r.body as Body | undefined)?.message ?? '');
  if (r.kind === 'packet') return carriesApi(r) ? 'API' : '';
  if (r.kind === 'lost') return droppedBy((r.body as Body | undefined)?.hops ?? []);
  if (r.kind !== 'request' || typeof r.body !== 'object' || r.body === null) return '';
  const body = r.body as Body;
  if (body.call !== undefined) return body.image ?? body.container?.name ?? body.key ?? '';
  const { object } = r;
  if (/\/events(\/|$)/.test(object)) {
    return shortened(`${body.type ?? 'Normal'} ${body.reason ?? ''} ${body.message ?? ''}`);
  }
  if (object.endsWith('/binding')) return body.target?.name ?? '';
  const { replicas = 0, updatedReplicas = 0 } = body.status ?? {};
  if (/\/deployments\/.*\/status$/.test(object) && updatedReplicas < replicas)
    return `updatedReplicas ${updatedReplicas}/${replicas}`;
  if (object.endsWith('/status') && body.status)
    return statusNote(body.status, body.spec?.replicas);
  if (object.endsWith('/scale')) return String(body.spec?.replicas ?? '');
  if (CHANGES.has(r.verb) && body.spec?.replicas !== undefined)
    return `replicas ${body.spec.replicas}`;
  if (r.verb === 'POST' && object.endsWith('/pods') && body.spec) return newPodNote(body.spec);
  return '';
}
