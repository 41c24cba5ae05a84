import { selects } from '../../../engine/api/helpers/labelSelector.ts';
import type { ObjectRow, PodRow } from '../../../protocol/rows.ts';
import type { Pods } from './shelf.ts';
import { MACHINERY, ownersOf } from './shelf.ts';

/** Why a line is drawn between two things. */
export interface KinLine {
  readonly why: 'owns' | 'selects';
  /** uid of an object, and of an object or a Pod. */
  readonly from: string;
  readonly to: string;
}

const NONE: readonly KinLine[] = [];

/** Lines drawn at most. */
const LINES_MAX = 60;

/** A workload's selector is shown as ownership. */
function selectsRow({ kind, namespace, selector, podSelector }: ObjectRow, p: PodRow): boolean {
  const isService = kind === 'Service' && selector && Object.keys(selector).length > 0;
  const wanted = isService ? { matchLabels: selector } : podSelector;
  return namespace === p.namespace && selects(wanted, p.labels);
}

function ofPod(p: PodRow, objects: Readonly<Record<string, ObjectRow>>): readonly KinLine[] {
  const lines: KinLine[] = [];
  let to = p.uid;
  for (const from of ownersOf(p.owner, objects)) {
    lines.push({ why: 'owns', from, to });
    to = from;
  }
  for (const o of Object.values(objects)) {
    if (selectsRow(o, p)) lines.push({ why: 'selects', from: o.uid, to: p.uid });
  }
  return lines;
}

function ofObject(
  o: ObjectRow,
  objects: Readonly<Record<string, ObjectRow>>,
  pods: Pods,
): readonly KinLine[] {
  const lines: KinLine[] = [];
  let to = o.uid;
  for (const from of ownersOf(o.owner, objects)) {
    lines.push({ why: 'owns', from, to });
    to = from;
  }
  const below = new Set([o.uid]);
  for (const x of Object.values(objects)) {
    if (x.owner !== o.uid || MACHINERY.has(x.kind)) continue;
    below.add(x.uid);
    lines.push({ why: 'owns', from: o.uid, to: x.uid });
  }
  for (const p of pods.values()) {
    if (below.has(p.owner)) lines.push({ why: 'owns', from: p.owner, to: p.uid });
    else if (selectsRow(o, p)) lines.push({ why: 'selects', from: o.uid, to: p.uid });
  }
  return lines;
}

/** Returns a thing's relations: its owners, what it owns and what it selects. */
export function kinOf(
  uid: string,
  objects: Readonly<Record<string, ObjectRow>>,
  pods: Pods,
): readonly KinLine[] {
  const pod = pods.get(uid);
  if (pod) return ofPod(pod, objects);
  const object = objects[uid];
  return object ? ofObject(object, objects, pods).slice(0, LINES_MAX) : NONE;
}
