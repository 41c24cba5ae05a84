import type { Application, AppWorkload } from '../../../protocol/application.ts';
import type { Effects, Ruling } from '../../../protocol/effects.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import {
  connectedKeys,
  focusedApplication,
} from '../../views/application/still/focusedApplication.ts';
import { namespaceInKey, namespaceKey } from '../../views/application/diagram/layout/keys.ts';
import { useRequest } from '../../views/application/request/requestStore.ts';
import { useLoad } from '../../views/application/load/loadStore.ts';
import { traitsOf } from '../pictures/pictureTable.ts';

type Picture = Readonly<Record<string, unknown>>;

/** What a slide's subject is taken from. */
interface Basis {
  /** The moments of the run's other slides and of the new one, µs. */
  readonly others: readonly number[];
  readonly at: number;
  /** Further keys that the action is about, such as the node of a drain or a Service that was looked up. */
  readonly named?: readonly string[];
  /** The slide only looks at those keys, and is not about the last action. */
  readonly isLook?: boolean;
  /** The objects whose problems the slide leaves out. With any, it needs a focus even if all workloads are connected. */
  readonly unrelated?: readonly string[];
}

/** So many workloads are large enough side by side, and are often there to be compared. */
const FEW_WORKLOADS = 2;
/** Objects whose point is a small part of a workload's drawing, so that even one more workload distracts from them. */
const DETAIL =
  /^(?:ConfigMap|Secret|PersistentVolumeClaim|HorizontalPodAutoscaler|ReplicaSet|CronJob|StatefulSet)\//;

/**
 * Returns what the last action has done, with what was created for it since the previous slide, and when
 * that began. Earlier updates and deletions usually clear away the previous subject.
 */
async function readTouched(basis: Basis, order: SendOrder) {
  const { others, at, named = [], isLook, unrelated = [] } = basis;
  const last = isLook ? undefined : await order({ ask: 'effects', until: at });
  const since = Math.max(0, ...others.filter((other) => other <= (last?.at ?? 0)));
  const [all, { commands }, rules] = await Promise.all([
    isLook ? undefined : order({ ask: 'effects', since, until: at }),
    order({ ask: 'input' }),
    order({ ask: 'rulesInForce' }),
  ]);
  const from = all?.at ?? at;
  const made = all?.created.flatMap(({ key, isDirect }) => (isDirect ? key : [])) ?? [];
  // If one of them has a problem of its own, they were created for another subject.
  const created = made.some((key) => unrelated.includes(key)) ? [] : made;
  const hasUnrelated = unrelated.length > 0;
  const latest = [...new Set([...named, ...(last?.targets ?? [])])];
  const targets = [...new Set([...latest, ...created])];
  const governed = rules.standing
    .filter(({ source }) => latest.includes(source))
    .flatMap((one) => [
      one.place,
      ...(one.rule === 'quota' ? one.users.map(({ workload }) => workload) : []),
    ]);
  const subject = [...named, ...(last?.subject ?? []), ...governed, ...created];
  const hasLoad = commands.some(
    (one) => one.at >= from && one.at <= at && one.command.do === 'load',
  );
  return { latest, targets, subject, last, from, hasLoad, rules, isLook, hasUnrelated };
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
function withLight(picture: Picture, { targets, latest }: Touched): Picture {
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

/** Points a picture at some nodes, and at the workloads that have left them or that a budget keeps there. */
function withNodes(picture: Picture, nodes: readonly string[], { last, rules }: Touched): Picture {
  const kept = (rulings: readonly Ruling[] = []): string[] =>
    rulings.flatMap((one) =>
      one.rule === 'budget' && nodes.includes(one.found.node) ? one.place : [],
    );
  if (traitsOf(picture).drawsProblems) {
    const focus = [...new Set([...kept(last?.rulings), ...kept(rules.blocking)])];
    // Anything else that happens to a node can affect every workload.
    return focus.length > 0 ? { ...picture, focus } : picture;
  }
  const moved = [...(last?.deleted ?? []), ...(last?.created ?? [])]
    .map(({ workload }) => workload)
    .filter((key) => !key.startsWith('Node/') && !isSystem(namespaceInKey(key)));
  const blocked = kept(last?.rulings);
  const focus = [...new Set(blocked.length > 0 ? blocked : moved)];
  // A focus also leaves out what blocks other workloads.
  if (focus.length === 0 && rules.blocking.length > 0) focus.push(...nodes);
  return { ...picture, light: nodes, ...(focus.length > 0 && { focus }) };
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
  return new Set([...focus, ...(facts ? connectedKeys(facts, keys) : [])]);
}

/**
 * Points a picture at what the teacher has worked on since the previous slide, if other workloads would
 * distract from it. The diagram leaves those out, and the map outlines the subject.
 */
export async function withSubject(
  picture: Picture,
  basis: Basis,
  order: SendOrder,
): Promise<Picture> {
  const { drawsHops, drawsProblems } = traitsOf(picture);
  const isMap = drawsHops && !picture['system'];
  const isDiagram = drawsProblems && !picture['focus'];
  if (!isMap && !isDiagram) return picture;
  const touched = await readTouched(basis, order);
  const still = withoutSideEffect(picture, touched.last);
  const nodes = touched.latest.filter((key) => key.startsWith('Node/'));
  if (nodes.length > 0) return withNodes(still, nodes, touched);
  const lit = isDiagram && !touched.hasLoad ? withLight(still, touched) : still;
  return withFocus(lit, touched, order);
}

/** Points a diagram at what has no card: a rule of a Namespace, an object that it has refused, or a deleted workload. */
function withUndrawn(
  picture: Picture,
  { latest, last, rules }: Touched,
  all: Application,
): Picture {
  const places = [...rules.standing, ...(last?.rulings ?? [])].map(({ place }) => place);
  const focus = latest.filter(
    (key) =>
      places.includes(namespaceKey(namespaceInKey(key))) ||
      last?.deleted.some(({ workload }) => workload === key),
  );
  const hasOthers = all.namespaces.some(({ system, workloads }) => !system && workloads.length > 0);
  return hasOthers && focus.length > 0 ? { ...picture, focus } : picture;
}

/** Adds the `focus` that leaves out the workloads that the teacher has not touched. */
async function withFocus(picture: Picture, touched: Touched, order: SendOrder): Promise<Picture> {
  const { namespace } = picture;
  const isDiagram = traitsOf(picture).drawsProblems;
  const { facts: all } = await order({ ask: 'application', open: [], known: 0 });
  if (!all) return picture;
  const named = [
    ...selectedKeys(picture),
    ...touched.subject,
    ...stopKeys(picture),
    ...(touched.hasLoad ? useLoad.getState().flows.map(({ via }) => via) : []),
  ];
  // In a connected application, one key would lead to the same picture, but not keep the others in view.
  const keys = touched.isLook
    ? [...new Set(named)].filter((key) => connectedKeys(all, [key]).size > 0)
    : fewest(all, [...named, ...callEnds(all, named, touched.from)]);
  const { standing, blocking } = touched.rules;
  if (keys.length === 0) return isDiagram ? withUndrawn(picture, touched, all) : picture;
  const { facts, omitted } = focusedApplication(all, keys);
  const workloads = facts.namespaces.flatMap((one) => one.workloads);
  const aimedAt = [...selectedKeys(picture), ...touched.targets];
  const isAboutDetail =
    isDiagram && workloads.length > 0 && aimedAt.some((key) => DETAIL.test(key));
  const distracts = ({ key, ready, wanted, ingress, egress }: AppWorkload): boolean =>
    ready < wanted ||
    Boolean(ingress ?? egress) ||
    [...standing, ...blocking].some(({ place }) => place === key);
  const isCrowded =
    isAboutDetail || omitted.some(distracts) || omitted.length + workloads.length > FEW_WORKLOADS;
  const hasOtherRules = standing.some(({ place }) =>
    facts.namespaces.every(({ name }) => name !== namespaceInKey(place)),
  );
  const isNeeded =
    hasOtherRules || (isDiagram && touched.hasUnrelated) || (omitted.length > 0 && isCrowded);
  if (!isNeeded) return picture;
  if (namespace && facts.namespaces.every(({ name }) => name !== namespace)) return picture;
  // A slide that is short of room drops the configuration that it does not name.
  const used = workloads.flatMap(({ uses }) => uses.map(({ object }) => object));
  const configuration = named.filter((key) => used.includes(key) && !key.startsWith('Persistent'));
  const subjects = isDiagram
    ? [...new Set([...keys, ...configuration])]
    : workloads.map(({ key }) => key);
  return subjects.length > 0 ? { ...picture, focus: subjects } : picture;
}
