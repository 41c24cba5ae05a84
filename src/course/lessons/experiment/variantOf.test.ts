import { describe, expect, it } from 'vitest';
import { experimentSource } from '../../../tooling/testing/experiments/experimentSource.ts';
import type { Choices } from './Experiment.ts';
import { readExperiment } from './readExperiment.ts';
import { variantOf } from './variantOf.ts';

const POD = 'spec.template.spec';
const PROBE = `${POD}.containers[0].livenessProbe`;
const TYPE = '{ id: type, path: spec.type, values: [ClusterIP, NodePort] }';

function variant(controls: readonly string[], choices: Choices, more = '') {
  const read = readExperiment(experimentSource(controls) + more);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const made = variantOf(read.value, choices);
  return { ...made, text: made.files['web.yaml']!, written: read.value.files['web.yaml']! };
}

describe('a variant', () => {
  it.each([
    ['path: spec.replicas', '3', '1 # Pods', '3 # Pods'],
    ['path: spec.type', '"no"', 'ClusterIP', '"no"'],
    ['path: kind, object: Deployment/web', 'StatefulSet', 'Deployment', 'StatefulSet'],
    ['path: "spec.ports[0].port"', '81', '80', '81'],
    ['path: "spec.ports[0]"', '{ port: 81 }', '{ port: 80, name: http }', '{"port":81}'],
    [`path: "${PROBE}"`, '{ value: 4 }', 'periodSeconds: 10', 'value: 4'],
    [`path: "${POD}.volumes[0]"`, '{ name: data, nfs: {} }', 'emptyDir', 'nfs'],
    [
      `sets: key, path: "${POD}.volumes[0].emptyDir"`,
      '{ hostPath: { path: /a } }',
      'emptyDir: {}',
      'hostPath:\n          path: /a',
    ],
  ])('changes only the field of { %s }', (fields, to, old, wanted) => {
    const control = `{ id: c, ${fields}, values: [a, { name: b, to: ${to} }] }`;
    const { text, written } = variant([control], { c: 'b' });
    expect(text).toBe(written.replace(old, wanted));
  });

  it.each(['3', 'false', '"3"'])('keeps the type of a value that has only the name %s', (name) => {
    const control = `{ id: c, path: spec.replicas, values: [{ name: ${name}, label: More }, 1] }`;
    expect(variant([control], {}).text).toContain(`replicas: ${name} # Pods`);
  });

  it('does not shorten a version such as 1.30', () => {
    const control = '{ id: tag, sets: variable, values: [1.29, 1.30] }';
    const more = '  Dockerfile: FROM nginx:${{ tag }}\ncompare: { tag: 1.30 }';
    expect(variant([control], { tag: '1.30' }, more).files['Dockerfile']).toBe('FROM nginx:1.30');
  });

  it('sets a field inside a renamed block, and says where each control sits', () => {
    const { text, places } = variant(
      [
        `{ id: probe, sets: key, path: "${PROBE}", values: [livenessProbe, readinessProbe] }`,
        `{ id: period, path: "${PROBE}.periodSeconds", values: [10, 2] }`,
        '{ id: port, path: "spec.ports[0].port", values: [80, 81] }',
      ],
      { probe: 'readinessProbe', period: '2' },
    );
    expect(text).toContain('readinessProbe:\n          periodSeconds: 2\n');
    expect(places).toMatchObject({
      probe: { file: 'web.yaml', line: 10, endLine: 11, before: '        ', after: ':' },
      period: { line: 11, before: '          periodSeconds: ', after: '' },
      port: { line: 21, before: '  ports: [{ port: ', after: ', name: http }]' },
    });
  });

  it('keeps an absent field in the listing only', () => {
    const control = `{ id: probe, path: "${PROBE}", values: [{ name: none, absent: true }, a] }`;
    const { text, listings, places, written } = variant([control, TYPE], {});
    expect(text).not.toMatch(/livenessProbe|periodSeconds/);
    expect(listings['web.yaml']).toBe(written);
    expect(places).toMatchObject({ probe: { isAbsent: true }, type: { line: 20 } });
  });

  it('removes two items of one list, whatever the order of their controls', () => {
    const controls = [0, 1].map(
      (index) =>
        `{ id: c${index}, path: "args[${index}]", values: [{ name: none, absent: true }, x] }`,
    );
    expect(variant(controls, {}, '  list: "args: [a, b, c]"').files['list']).toBe('args: [c]');
  });

  it('chooses a file, fills in only its own variables, and skips a field that the file lacks', () => {
    const control =
      '{ id: app, sets: file, file: web.yaml, values: [web.yaml, { name: Pod, to: b }] }';
    const { files, places } = variant(
      [control, TYPE],
      { app: 'Pod' },
      '  b: "kind: ${{ app }} ${{ other }}"',
    );
    expect(files).toEqual({ 'web.yaml': 'kind: Pod ${{ other }}' });
    expect(places).toEqual({});
  });

  it('sets the nodes, the control planes and the number of Services', () => {
    const controls = [
      '{ id: nodes, sets: nodes, values: [cpu=2, { name: two, to: [{}, { name: big }] }] }',
      '{ id: members, sets: controlPlanes, values: [3, 4] }',
      '{ id: services, sets: services, values: [1, 1000], default: 1000 }',
    ];
    const { config, picture, choices } = variant(controls, {
      nodes: 'two',
      members: '4',
      services: 'gone',
    });
    expect(config.workers.map(({ name }) => name)).toEqual(['worker-1', 'big']);
    expect(config.controlPlanes).toHaveLength(4);
    expect(picture).toMatchObject({ services: 1000, members: [4] });
    expect(choices['services']).toBe('1000');
  });

  it('puts the mode and the image first, and chosen steps in their place', () => {
    const controls = [
      '{ id: mode, sets: mode, values: [ipvs, nftables] }',
      '{ id: app, sets: image, image: a/b, values: [start=1s, start=9s] }',
      '{ id: fix, sets: steps, values: [{ name: a, steps: [run: "echo ${{ mode }}"] }, { name: b }] }',
    ];
    const start = 'start: { steps: [control: fix, wait: 1s] }';
    expect(variant(controls, {}, start).setup).toEqual([
      { mode: 'ipvs' },
      { image: 'a/b', description: 'start=1s' },
      { run: 'echo ipvs' },
      { wait: 1 },
    ]);
    expect(variant(controls, { fix: 'b' }, start).setup).toHaveLength(3);
  });
});
