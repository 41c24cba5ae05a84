import { describe, expect, it } from 'vitest';
import TEXTS from '../../../app/page/lessons/lessons.en.json' with { type: 'json' };
import { experimentSource } from '../../../tooling/testing/experiments/experimentSource.ts';
import { fileKindOf } from '../fileKindOf.ts';
import { readExperiment } from './readExperiment.ts';

const REPLICAS = '{ id: n, path: spec.replicas, values: [1, 2] }';
const VALID = experimentSource([REPLICAS]);

/** Expects a mistake with this code at the last line that contains `mark`. */
function expectMistake(source: string, code: string, mark: string): void {
  const line = source.split('\n').findLastIndex((text) => text.includes(mark)) + 1;
  expect(readExperiment(source)).toMatchObject({ problems: [{ code, line }] });
  expect(Object.keys(TEXTS)).toContain(`problem.${code}`);
}

describe('an experiment file', () => {
  it('reads the same with a byte order mark and CRLF', () => {
    expect(readExperiment(VALID)).toMatchObject({
      value: { duration: 10, measure: { of: 'restarts' } },
    });
    expect(readExperiment(`\uFEFF${VALID.replaceAll('\n', '\r\n')}`)).toEqual(
      readExperiment(VALID),
    );
  });

  it('is told from a lesson and a lecture, even with a misspelled key', () => {
    expect(fileKindOf(VALID.replace('controls:', 'contorls:'))).toBe('experiment');
    expect(fileKindOf('tasks:\n- id: a\nquestion: Misplaced')).toBe('lesson');
    expect(fileKindOf(`chapters:\nfiles:\n  a: |\n    question: Why?`)).toBe('lecture');
  });

  it.each([
    ['path: spec.replica, values: [1, 2]', 'noField'],
    ['path: ., values: [1, 2]', 'noField'],
    ['path: __proto__.x, values: [1, 2]', 'noField'],
    ['path: spec.replicas, object: Service, values: [1, 2]', 'noField'],
    ['path: spec.replicas, file: other.yaml, values: [1, 2]', 'noFile'],
    ['path: metadata.name, values: [a, b]', 'manyFields'],
    ['path: spec.replicas, values: [3, 4]', 'repeated'],
    ['values: [1, 2]', 'missing'],
    ['path: spec.type, values: [a]', 'count'],
    ['path: spec.type, values: [a, b, c, d, e, f]', 'count'],
    ['path: spec.type, values: [a, a]', 'repeated'],
    ['path: spec.type, values: [a, b], default: c', 'expected'],
    ['path: spec.type, values: [a, { name: b, to: &loop [*loop] }]', 'longValue'],
    ['path: spec.type, values: [a, { name: b, steps: [] }]', 'missing'],
    ['sets: key, path: spec.type, values: [a, "b: c"]', 'expected'],
    ['sets: key, path: "spec.ports[0]", values: [a, b]', 'invalid'],
    ['sets: file, file: a.yaml, values: [web.yaml, constructor]', 'noFile'],
    ['sets: image, image: a/b, values: [start=1s, start=soon]', 'invalid'],
    ['sets: mode, values: [ipvs, xdp]', 'expected'],
    ['sets: mode, values: [ipvs, { name: none, absent: true }]', 'unknown'],
    ['sets: nodes, values: [cpu=2, cpu=many]', 'invalid'],
    ['sets: controlPlanes, values: [7, 8]', 'expected'],
    ['sets: services, values: [30000, 30001]', 'expected'],
    ['sets: variable, values: [a, b]', 'unused'],
    ['sets: steps, values: [{ name: a }, { name: b }]', 'unused'],
    ['sets: colour, values: [a, b]', 'expected'],
  ])('refuses the control { %s }', (fields, code) => {
    expectMistake(experimentSource([REPLICAS, `{ id: bad, ${fields} }`]), code, 'id: bad');
  });

  it.each([
    ['n: 2', 'n: 1', 'unchanged'],
    ['n: 2', 'n: 9', 'expected'],
    ['How many?', 'Is it ${{ value }}?', 'unknownVariable'],
    ['id: some', 'id: none', 'twice'],
    ['atLeast: 1', 'chosen: { n: 2 }', 'result'],
    ['atLeast: 1', 'atLeast: 1, picture: restart', 'expected'],
  ])('refuses a prediction in which %s is %s', (right, wrong, code) => {
    const prediction = `predict:
  values: { n: 2 }
  text: How many?
  options:
    - { id: none, text: None, when: { atMost: 0 } }
    - { id: some, text: Some, when: { atLeast: 1 } }`;
    expectMistake(`${VALID}\n${prediction.replace(right, wrong)}`, code, wrong);
  });

  it.each([
    ['background: shutdown', 'expected'],
    ['duration: 16m', 'duration'],
    ['duration: -1s', 'duration'],
    ['start: { steps: [wait: 15m, wait: 15m] }', 'longRun'],
    ['start: { steps: [apply: other.yaml] }', 'file'],
    ['start: { steps: [control: n] }', 'noControl'],
    ['start: { steps: [run: kubectl get pods -w] }', 'endlessStep'],
    ['start: { steps: [{ image: a/b, description: slow }] }', 'invalid'],
    ['start: { cluster: large }', 'expected'],
    ['lead: There are ${{ m }}.', 'unknownVariable'],
    ['compare: { n: 1 }', 'unchanged'],
    ['compare: { m: 2 }', 'expected'],
    ['cases: [{ question: a, values: { m: 2 } }]', 'expected'],
    ['cases: [{ question: a, values: { n: 3 } }]', 'expected'],
    ['cases: [{ question: a, before: { n: 3 } }]', 'expected'],
    ['cases: [{ id: a, question: a }, { id: a, question: b }]', 'twice'],
    ['cases: [{ values: { n: 2 } }]', 'missing'],
    ['goal: { text: a, when: { atMost: 0 }, solution: { n: 3 } }', 'expected'],
    ['sentences: [{ text: a, when: { chosen: { n: 1 } } }]', 'result'],
    ['sentences: [{ text: a, when: { picture: crashes, atMost: 0 } }]', 'expected'],
    ['source: javascript:void(0)', 'expected'],
    ['  ../web.yaml: a', 'path'],
  ])('refuses %s', (line, code) => {
    expectMistake(`${VALID}${line}\n`, code, line);
  });

  it('reserves the variable of the measure', () => {
    expectMistake(VALID.replace('id: n,', 'id: value,'), 'reserved', 'id: value');
    expectMistake(`${VALID}let: { value: { get: pods } }`, 'reserved', 'let:');
  });

  it('refuses a condition on notes if nothing is recorded', () => {
    const fields = 'picture: { view: cluster }\nsentences: [{ text: a, when: { noNote: killed } }]';
    expectMistake(VALID.replace(/picture:.*\nmeasure:.*/, fields), 'missing', 'picture:');
  });

  it('refuses a fourth control, and a picture or a condition with nothing to read', () => {
    expectMistake(
      experimentSource(Array.from({ length: 4 }, () => REPLICAS)),
      'count',
      'controls:',
    );
    expectMistake(VALID.replace(/, subject: \S+/, ''), 'missing', 'picture:');
    expectMistake(VALID.replace('Deployment/default/', 'deploy/'), 'expected', 'picture:');
    expectMistake(
      VALID.replace('measure: restarts', 'sentences: [{ text: a, when: { atMost: 0 } }]'),
      'missing',
      'sentences',
    );
  });

  it.each([
    ['scene: schedule', 'ago: 5s'],
    ['view: cluster', 'file: web.yaml'],
    ['show: time', 'row: web'],
    ['show: time', 'since: 5'],
    ['show: time', 'table: true'],
  ])('accepts the picture %s with the lecture field %s', (name, field) => {
    const picture = ['picture:', name, 'select: Pod/default/web', field].join('\n  ');
    expect(readExperiment(VALID.replace(/^picture:.*/m, picture))).toHaveProperty([
      'value',
      'picture',
      field.split(':')[0]!,
    ]);
  });

  it("reports a manifest's syntax error at its line of the whole file", () => {
    expectMistake(VALID.replace('ClusterIP', 'a: b'), 'yaml', 'a: b');
  });

  it('is refused if it is too large, or would be with its variables filled in', () => {
    expectMistake(VALID + '#'.repeat(200_000), 'tooLarge', 'id: sample');
    const control = `{ id: v, sets: variable, values: [a, ${'b'.repeat(1000)}] }`;
    expectMistake(
      `${experimentSource([control])}  big: ${'${{ v }}'.repeat(201)}`,
      'tooLarge',
      'big:',
    );
  });
});
