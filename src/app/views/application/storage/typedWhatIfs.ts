import { parseKey } from '../../../../protocol/keys.ts';
import type { WhatIf } from '../../../../protocol/storage.ts';
import type { TypedAction } from '../../../base/picture/PictureEntry.ts';
import { killLine } from '../../../panels/breaking/killLine.ts';
import { boardRow } from './facts/lanes.ts';
import type { StorageFacts } from './facts/StorageFacts.ts';
import type { Telling } from './facts/words.ts';

/** Returns the key of the text that names an event. */
export function whatIfName({ event, pod, commands }: Pick<WhatIf, 'event' | 'pod' | 'commands'>) {
  return pod ? (`if.${event}` as const) : commands[1] ? 'if.claimsAlone' : 'if.claimAlone';
}

function lineOf({ event, pod, container, node, commands }: WhatIf): string {
  if (event === 'node') return `minikube node stop ${node}`;
  if (event === 'container') return killLine({ ...parseKey(pod), node }, container);
  const deleted = commands.flatMap((one) => (one.do === 'request' ? [one.path.split('/')] : []));
  const names = deleted.map((path) => `${path.at(-2) === 'pods' ? 'pod' : 'pvc'}/${path.at(-1)}`);
  const namespace = deleted[0]!.at(-3);
  // The prompt should be free for the next question while the Pod terminates.
  return `kubectl delete ${names.join(' ')}${namespace === 'default' ? '' : ` -n ${namespace}`} --wait=false`;
}

/** Returns the events that a picture offers, each with the command line that makes it happen. */
export function typedWhatIfs(facts: StorageFacts, t: Telling['t']): readonly TypedAction[] {
  const offered = boardRow(facts, facts.path) ? [] : facts.whatIf;
  return offered.map((one) => ({ id: one.event, label: t(whatIfName(one)), line: lineOf(one) }));
}
