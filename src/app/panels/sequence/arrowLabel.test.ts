import { expect, it } from 'vitest';
import type { Hop } from '../../base/story/Hop.ts';
import { arrowLabel } from './arrowLabel.ts';

const object = '/api/v1/namespaces/default/pods';
const HOP = {
  kind: 'request',
  code: '',
  verb: 'POST',
  from: 'a',
  to: 'b',
  count: 1,
  num: 7,
  object,
};

it.each<[Partial<Hop>, string[]]>([
  [{}, ['POST ', 'pods']],
  [{ object: `${object}/web/binding` }, ['POST binding', 'web']],
  [{ kind: 'response', num: 201, count: 3 }, ['201 ×3']],
  [{ kind: 'watch', verb: 'ADDED' }, ['ADDED', 'rv 7']],
  [{ kind: 'raft', verb: 'MsgApp', count: 2 }, ['MsgApp 7 ×2']],
  [{ kind: 'raft', verb: 'MsgProp' }, ['MsgProp']],
  [{ code: 'event', params: { reason: 'Pulled' } }, ['Event', 'Pulled']],
  [{ kind: 'work', verb: 'Score', to: 'a', params: { note: '3 nodes' } }, ['Score', '3 nodes']],
])('%j has the lines %j', (hop, lines) => {
  expect(arrowLabel({ ...HOP, ...hop } as Hop, (key) => key)).toEqual(lines);
});
