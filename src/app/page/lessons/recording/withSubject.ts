import type { Application } from '../../../../protocol/application.ts';
import type { Effects } from '../../../../protocol/effects.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import {
  connectedKeys,
  focusedApplication,
} from '../../../views/application/still/focusedApplication.ts';
import { namespaceInKey } from '../../../views/application/diagram/layout/keys.ts';
import { useRequest } from '../../../views/application/request/requestStore.ts';
import { useLoad } from '../../../views/application/load/loadStore.ts';

type Picture = Readonly<Record<string, unknown>>;

/** The moments of the run's other slides and of the new one, µs. */
interface Moments {
  readonly others: readonly number[];
  readonly at: number;
}

/** So many workloads are large enough side by side, and are often there to be compared. */
const FEW_WORKLOADS = 2;
/** Objects whose point is a small part of a workload's drawing, so that even one more workload distracts from them. */
const DETAIL =
  /^(?:ConfigMap|Secret|PersistentVolumeClaim|HorizontalPodAutoscaler|ReplicaSet|CronJob|StatefulSet)\//;

/** Returns what the latest actions have done that no slide separates, and when those began. */
async function readTouched({ others, at }: Moments, order: SendOrder) {
  const last = await order({ ask: 'effects', until: at });
  const since = Math.max(0, ...others.filter((other) => other <= (last?.at ?? 0)));
  const [all, { commands }] = await Promise.all([
    order({ ask: 'effects', since, until: at }),
    order({ ask: 'input' }),
  ]);
  const { at: from = at, targets = [] } = all ?? {};
  const subject = [last, all].flatMap((effects) => effects?.subject ?? []);
  const hasLoad = commands.some(
    (one) => one.at >= from && one.at <= at && one.command.do === 'load',
  );
  return { targets, subject, last, from, hasLoad };
}

type Touched = Awaited<ReturnType<typeof readTouched>>;

/** Returns both ends of the calls that began since a time, or that some objects have taken part in since then. */
function callEnds(all: Application, keys: readonly string[], since: number): string[] {
  const near = connectedKeys(all, keys);
  return all.calls
    .filter(({ last }) => last >= since)
    .filter(({ first, from, service }) => first >= since || near.has(from) || near.has(service))
    .flatMap(({ from, service }) => [from, service]);
}

/** Returns as few of the keys as lead to the same picture. */
function fewest(all: Application, keys: readonly string[]): string[] {
  const kept: string[] = [];
  for (const key of new Set(keys))
    if (connectedKeys(all, [...kept, key]).size > connectedKeys(all, kept).size) kept.push(key);
  return kept;
}

function selectedKeys({ select }: Picture): readonly string[] {
  return typeof select === 'string' ? [select] : [];
}

function stopKeys({ stop }: Picture): readonly string[] {
  return (stop ? useRequest.getState().journey?.stops.map(({ at }) => at) : []) ?? [];
}

/** Points a diagram at the Service or CronJob that the teacher has just worked on, as selecting it would. */
function withLight(picture: Picture, { targets, last }: Touched): Picture {
  const latest = last?.targets ?? [];
  const [subject = ''] = latest;
  // A CronJob's picture has no room for anything else.
  const isSubject = subject.startsWith('CronJob/')
    ? targets.every((key) => key === subject)
    : subject.startsWith('Service/') && latest.length === 1;
  return isSubject && !picture['select'] && !picture['stop']
    ? { ...picture, light: [subject] }
    : picture;
}

/** Drops a failed step that is only a side effect, or that a rule in the picture explains better. */
function withoutSideEffect(picture: Picture, last: Effects | undefined): Picture {
  const { hop, ...still } = picture;
  const isRuled = last?.rulings.some(({ rule }) => rule !== 'other');
  return isRuled && (hop === 'failure' || hop === 'event') ? still : picture;
}

/** Points a picture at some nodes, and at the PodDisruptionBudget that blocks a drain. */
async function withNodes(
  picture: Picture,
  nodes: readonly string[],
  last: Effects | undefined,
  order: SendOrder,
) {
  const { blocking } = await order({ ask: 'rulesInForce' });
  const blocked = [...(last?.rulings ?? []), ...blocking].filter(
    (one) => one.rule === 'budget' && nodes.includes(one.found.node),
  );
  if (!picture['view'])
    return {
      ...(blocked[0] && { select: blocked[0].source }),
      ...picture,
      light: nodes,
    };
  // Anything else that happens to a node can affect every workload.
  return blocked.length > 0
    ? { ...picture, focus: [...new Set(blocked.map(({ place }) => place))] }
    : picture;
}

/** Returns the keys of the objects that a picture's `focus` keeps, or none if it leaves nothing out. */
export async function keysInFocus(
  picture: Picture,
  order: SendOrder,
): Promise<ReadonlySet<string>> {
  const focus = picture['focus'] as readonly string[] | undefined;
  if (!focus) return new Set();
  const keys = [...focus, ...selectedKeys(picture), ...stopKeys(picture)];
  const open = [...new Set(keys.map(namespaceInKey))].filter(Boolean);
  const { facts } = await order({ ask: 'application', open, known: 0 });
  return facts ? connectedKeys(facts, keys) : new Set();
}

/**
 * Points a picture at what the teacher has worked on since the previous slide, if other workloads would
 * distract from it. The diagram leaves those out, and the map outlines the subject.
 */
export async function withSubject(
  picture: Picture,
  moments: Moments,
  order: SendOrder,
): Promise<Picture> {
  const { kind, view, show, inside, focus } = picture;
  const isMap = kind === 'tour' && !view && !picture['system'];
  const isDiagram = view === 'application' && !show && !inside && !focus;
  if (!isMap && !isDiagram) return picture;
  const touched = await readTouched(moments, order);
  const still = withoutSideEffect(picture, touched.last);
  const nodes = touched.targets.filter((key) => key.startsWith('Node/'));
  if (nodes.length > 0) return withNodes(still, nodes, touched.last, order);
  const lit = isDiagram && !touched.hasLoad ? withLight(still, touched) : still;
  return withFocus(lit, touched, order);
}

/** Adds the `focus` that leaves out the workloads that the teacher has not touched. */
async function withFocus(picture: Picture, touched: Touched, order: SendOrder): Promise<Picture> {
  const { view, namespace } = picture;
  const isDiagram = view === 'application';
  const { facts: all } = await order({ ask: 'application', open: [], known: 0 });
  if (!all) return picture;
  const named = [
    ...selectedKeys(picture),
    ...touched.subject,
    ...stopKeys(picture),
    ...(touched.hasLoad ? useLoad.getState().flows.map(({ via }) => via) : []),
  ];
  const keys = fewest(all, [...named, ...callEnds(all, named, touched.from)]);
  const { facts, omitted } = focusedApplication(all, keys);
  const workloads = facts.namespaces.flatMap((one) => one.workloads);
  const aimedAt = [...selectedKeys(picture), ...touched.targets];
  const isAboutDetail =
    isDiagram && workloads.length > 0 && aimedAt.some((key) => DETAIL.test(key));
  const isCrowded = isAboutDetail || omitted.length + workloads.length > FEW_WORKLOADS;
  if (omitted.length === 0 || !isCrowded) return picture;
  if (namespace && facts.namespaces.every(({ name }) => name !== namespace)) return picture;
  const subjects = isDiagram ? keys : workloads.map(({ key }) => key);
  return subjects.length > 0 ? { ...picture, focus: subjects } : picture;
}
