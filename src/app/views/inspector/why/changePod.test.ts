import { describe, expect, it } from 'vitest';
import { editManifest } from '../../../../clients/kubectl/apply/editManifest.ts';
import { readManifest } from '../../../../engine/kubectl/manifest/readManifest.ts';
import type { Helpful } from './changePod.ts';
import { changedValue, workloadEdit } from './changePod.ts';
import { podLines } from './podLines.ts';

const TEXT = `apiVersion: v1
kind: Service
metadata: { name: web }
---
# kept
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  template:
    spec:
      containers:
        - name: web
          resources:
            requests:
              cpu: "8"
`;
const POD = { spec: { containers: [{ resources: { requests: { cpu: '8' } } }] } };
const LESS: Helpful = {
  what: 'cpu',
  node: 'worker-1',
  less: 5500,
  pod: { spec: { containers: [{ name: 'web', resources: { requests: { cpu: '2500m' } } }] } },
};

const WEB = 'Deployment/default/web';

function changedText(text: string, key: string, change: Helpful, pod: unknown) {
  return editManifest(text, key, [workloadEdit(key.split('/')[0]!, change, pod)!]);
}

describe('a change that would help', () => {
  it('is written into the template that made the Pod, and nothing else changes', () => {
    const text = changedText(TEXT, WEB, LESS, POD);
    expect(text).toBe(TEXT.replace('"8"', '2.5'));
    expect(changedValue(LESS, POD)).toBe('2.5');
  });
  it('takes a selector away', () => {
    const own =
      'apiVersion: v1\nkind: Pod\nmetadata:\n  name: p\nspec:\n  nodeSelector:\n    a: b\n    c: d\n';
    const change: Helpful = {
      what: 'nodeSelector',
      node: 'n',
      pod: { spec: { nodeSelector: { c: 'd' } } },
    };
    const now = { spec: { nodeSelector: { a: 'b', c: 'd' } } };
    expect(changedText(own, 'Pod/default/p', change, now)).toBe(own.replace('    a: b\n', ''));
  });
  it('is written as kubectl reads it: a taint of the value yes is no truth value', () => {
    const own = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: p\nspec:\n  hostNetwork: on\n';
    const yes = { key: 'gpu', operator: 'Equal', value: 'yes', effect: 'NoSchedule' } as const;
    const pod = { spec: { tolerations: [yes, yes] } };
    const text = changedText(own, 'Pod/default/p', { what: 'toleration', node: 'n', pod }, {});
    expect(text).toContain('hostNetwork: on\n');
    expect(readManifest(text!)[0]!.value).toMatchObject({ spec: { tolerations: [yes] } });
    expect(text).not.toContain('&');
  });
  it('goes to the workload with exactly that name', () => {
    const both = `${TEXT}---\n${TEXT.replaceAll('web', 'web-api')}`;
    const text = changedText(both, `${WEB}-api`, LESS, POD)!;
    expect(text.indexOf('2.5')).toBeGreaterThan(TEXT.length);
  });
  it('is not written into a manifest of another Pod', () => {
    expect(changedText(TEXT, 'Deployment/default/db', LESS, POD)).toBeUndefined();
  });
  it('the line of a field is found through the template', () => {
    const field = 'spec.containers[0].resources.requests.cpu';
    const file = { id: 1, name: 'web.yaml', text: TEXT };
    expect(podLines(file, WEB, [field])).toEqual([17]);
    for (const other of ['Deployment/dev/web', 'StatefulSet/default/web', 'Pod/default/web-0'])
      expect(podLines(file, other, [field])).toEqual([]);
  });
});
