import type { Effects, Named, Ruling } from '../../../protocol/effects.ts';
import { isSystemNamespace } from '../../../protocol/isSystemNamespace.ts';
import { parseKey } from '../../../protocol/keys.ts';

const keysOf = (all: readonly Named[]): string[] =>
  all.flatMap(({ key, workload }) => [workload, key]);

/** Returns the objects that a rule has counted or compared. */
function counted(ruling: Ruling): readonly string[] {
  switch (ruling.rule) {
    case 'quota':
      return keysOf(ruling.found.users);
    case 'budget':
      return [ruling.found.node, ...keysOf(ruling.found.pods)];
    case 'priority':
      return keysOf([...ruling.found.victims, ...ruling.found.others]);
    case 'path':
      return [ruling.required.service];
    case 'nodeSelector':
      return ruling.found.nodes.map(({ node }) => node);
    case 'taint':
      return ruling.required.nodes.map(({ node }) => node);
    case 'room':
      // The Pods that every node has would bring their whole Namespace into the picture.
      return ruling.found.nodes.flatMap(({ node, requested }) => [
        node,
        ...keysOf(requested.users.filter(({ key }) => !isSystemNamespace(parseKey(key).namespace))),
      ]);
    default:
      return [];
  }
}

/** Returns the keys that a picture of an action must keep in view, the most important first. */
export function subjectOf(effects: Omit<Effects, 'subject'>): readonly string[] {
  const { targets, rulings, created, written, deleted, release } = effects;
  const keys = [
    ...targets,
    ...rulings.flatMap((one) => [...keysOf([one.subject]), one.source, one.place, ...counted(one)]),
    ...(release?.members ?? []),
    ...keysOf([...written, ...created, ...deleted]),
  ];
  return [...new Set(keys)].filter(Boolean);
}
