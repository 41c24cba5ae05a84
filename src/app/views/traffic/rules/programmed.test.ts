import { expect, it } from 'vitest';
import type { TraceRowView } from '../../../../protocol/rows.ts';
import { programmed } from './programmed.ts';

function row(at: number, root: number, r: Partial<TraceRowView>): TraceRowView {
  const rest = { n: at, id: at, until: at, cause: 0, object: '', num: 0, note: '', to: '' };
  return { ...rest, kind: 'work', verb: '', from: '', at, root, ...r };
}

function ready(at: number, root: number, pod: string): TraceRowView {
  const object = `/api/v1/namespaces/default/pods/${pod}/status`;
  return row(at, root, { kind: 'request', verb: 'PATCH', object, note: 'Running, ready' });
}

function sync(at: number, root: number, node: string): TraceRowView {
  return row(at, root, { verb: 'SyncProxyRules', from: `${node}/kube-proxy` });
}

it('counts from the readiness to the first rules that it caused, by node', () => {
  const rows = [
    ready(100, 1, 'web'),
    sync(110, 2, 'b'),
    sync(130, 1, 'b'),
    sync(140, 1, 'a'),
    sync(990, 1, 'a'),
    ready(2000, 3, 'lonely'),
  ];
  expect(programmed(rows)).toEqual({
    pod: 'default/web',
    nodes: [
      { node: 'a', us: 40 },
      { node: 'b', us: 30 },
    ],
  });
  expect(programmed([ready(1, 1, 'x')])).toBeUndefined();
});
