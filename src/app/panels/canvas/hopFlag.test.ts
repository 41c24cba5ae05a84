import { expect, it } from 'vitest';
import type { Hop } from '../../base/story/Hop.ts';
import { hopFlag } from './hopFlag.ts';

const object = '/api/v1/namespaces/default/pods/web';
const HOP = { kind: 'request', code: '', verb: 'POST', from: 'a', to: 'b', count: 1, object };

it.each<[Partial<Hop>, string]>([
  [{}, 'POST'],
  [{ object: `${object}/binding`, count: 2 }, 'POST binding ×2'],
  [{ verb: 'GET', object: `${object}/status` }, 'GET'],
  [{ kind: 'response', num: 201, count: 3 }, '201 ×3'],
  [{ code: 'event', params: { reason: 'Pulled' } }, 'Pulled'],
  [{ code: 'call.containerd', verb: 'PullImage', count: 2 }, 'PullImage'],
  [{ kind: 'work' }, ''],
  [{ to: 'a' }, ''],
])('%j has the flag "%s"', (hop, flag) => {
  expect(hopFlag({ ...HOP, ...hop } as Hop)).toBe(flag);
});
