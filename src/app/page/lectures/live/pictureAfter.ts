import { object, parse } from 'valibot';
import { drawing } from '../../../../course/lessons/lecture/picture.ts';
import type { Application } from '../../../../protocol/application.ts';
import type { Effects } from '../../../../protocol/effects.ts';
import type { PictureFacts } from '../../../base/picture/PictureEntry.ts';
import type { ViewFields } from '../../../base/picture/ViewProps.ts';
import { connectedKeys } from '../../../views/application/still/focusedApplication.ts';
import { loadEntry, traitsOf } from '../../pictures/pictureTable.ts';
import type { LiveView } from './LivePicture.ts';

/** The whole map and the whole diagram. */
export const WHOLE = {
  cluster: parse(object(drawing), { view: 'cluster' }),
  application: parse(object(drawing), { view: 'application' }),
} satisfies Record<Exclude<LiveView, 'own'>, ViewFields>;

/** Returns a picture if it is a view, or else the view of its scene's subject, if there is one. */
export async function subjectViewOf({
  picture,
  facts,
}: PictureFacts): Promise<ViewFields | undefined> {
  if ('view' in picture) return picture;
  const written = (await loadEntry(picture)).subjectView?.(facts);
  return written && parse(object(drawing), written);
}

/** What the last command has changed. */
export interface Change {
  /** The objects that it was aimed at, and the workloads that it has reached, if the diagram draws them. */
  readonly drawn: readonly string[];
  readonly workloads: readonly string[];
  readonly isOfNode: boolean;
  /** It has changed a workload or a Pod, and not only what belongs to one. */
  readonly isOfPods: boolean;
}

/** Returns the keys of all that an action has changed. */
export function changedKeys({ targets, created, deleted, written }: Effects): readonly string[] {
  return [...targets, ...[...created, ...deleted, ...written].map(({ key }) => key)];
}

/** Finds the objects of an action in the user's part of an application. */
export function changeOf(effects: Effects, all: Application): Change {
  const keys = changedKeys(effects);
  const near = connectedKeys(all, keys, 'near');
  const workloads = all.namespaces
    .flatMap((namespace) => (namespace.system ? [] : namespace.workloads))
    .flatMap(({ key }) => (near.has(key) ? key : []));
  return {
    drawn: [...new Set([...effects.targets.filter((key) => near.has(key)), ...workloads])],
    workloads,
    isOfNode: effects.targets.some((key) => key.startsWith('Node/')),
    isOfPods: keys.some((key) => key.startsWith('Pod/') || workloads.includes(key)),
  };
}

/** Returns the view that shows a change to a class that is looking at a picture. */
export function viewAfter(picture: ViewFields, change: Change, all: Application): LiveView {
  const { drawsHops: isMap, drawsProblems: isDiagram, drawsNoWorkloads } = traitsOf(picture);
  const { drawn, workloads, isOfNode, isOfPods } = change;
  if (isMap) return isOfNode || isOfPods || drawn.length === 0 ? 'own' : 'application';
  if (isDiagram) return isOfNode ? 'cluster' : 'own';
  if (workloads.length === 0 || !isOfPods) return 'own';
  const subject = connectedKeys(all, [picture.subject ?? picture.select ?? ''], 'near');
  const isInside = subject.size === 0 || workloads.some((key) => subject.has(key));
  if (isInside && !drawsNoWorkloads) return 'own';
  return isOfNode ? 'cluster' : 'application';
}

/** Returns a slide's picture without what it said about its own moment, and with a change in its focus. */
export function pictureAfter(picture: ViewFields, { drawn }: Change): ViewFields {
  const { focus, light, choices } = picture;
  return {
    ...picture,
    // On the map, all that is not lit is pale.
    light: traitsOf(picture).drawsProblems ? light : [],
    remarks: {},
    file: undefined,
    stop: undefined,
    focus: focus && [...new Set([...focus, ...drawn])],
    choices: choices && { ...choices, whatIf: undefined, card: undefined },
  };
}
