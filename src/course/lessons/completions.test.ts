import { describe, expect, it } from 'vitest';
import { completionsAt } from './completions.ts';

/** Returns the completions at the `§` of a text. */
function at(text: string) {
  const before = text.slice(0, text.indexOf('§')).split('\n');
  return completionsAt(text.replace('§', ''), before.length - 1, before.at(-1)!.length);
}
const labels = (text: string): string[] => at(text).map((c) => c.label);

const TASK = 'id: a\ntasks:\n  - id: t\n';
const STEP = 'chapters:\n  - title: T\n    steps:\n      - id: s\n';

describe('completion', () => {
  it('offers the missing fields of a lesson, and marks the required ones', () => {
    expect(at('id: a\nti§')).toContainEqual({ label: 'title', text: 'title: ', kind: 'required' });
    expect(labels('id: a\n§')).toEqual(expect.arrayContaining(['tasks', 'chapters']));
    expect(labels(`§\n${TASK}`)).not.toEqual(expect.arrayContaining(['id']));
    expect(labels(`${TASK}§`)).not.toContain('chapters');
  });

  it('follows lists and maps, and ends a list or a map on the next line', () => {
    expect(at(`${TASK}    §`)).toContainEqual({
      label: 'check',
      text: 'check:\n  - ',
      kind: 'required',
    });
    expect(labels(`${TASK}    §\n  - text: T`)).toContain('text');
    expect(labels(`${TASK}  - §`)).toContain('id');
    expect(labels(`${TASK}    check:\n    - get: pods\n      §`)).toContain('equals');
    expect(labels(`${TASK}    let:\n      pod:\n        §`)).toContain('jsonpath');
    expect(labels(`${TASK}    text:\n      §`)).toEqual(['en', 'ko']);
  });

  it('offers values, and the names of files and templates', () => {
    expect(labels(`${TASK}    solution:\n      - mode: ip§`)).toContain('ipvs');
    expect(labels(`${TASK}    exam: §`)).toEqual(['true', 'false']);
    const files = labels(`${TASK}    open: §\nfiles:\n  mine: |\n    kind: Pod`);
    expect(files.slice(0, 1)).toEqual(['mine']);
    expect(files).toContain('nginx');
    expect(files).not.toContain('kind');
  });

  it('offers the fields of the kind that a step of a lecture has', () => {
    expect(labels(`${STEP}        kind: §`)).toHaveLength(10);
    expect(labels(`${STEP}        §\n        kind: question`)).toContain('options');
    expect(labels(`${STEP}        kind: title\n        §`)).not.toContain('options');
    expect(labels(`${STEP}        kind: tour\n        light: [etcd, §`)).toContain('workers');
  });

  it('offers the fields of an experiment, and of each kind of control', () => {
    expect(labels('question: Why?\n§')).toContain('controls');
    expect(labels('question: Why?\n§')).not.toContain('chapters');
    expect(labels('question: Why?\nmeasure: §')).toContain('restarts');
    expect(labels('question: Why?\npicture:\n  scene: §')).toContain('rollout');
    expect(labels('controls:\n  - sets: image\n    §')).toContain('image');
    expect(labels('controls:\n  - sets: image\n    §')).not.toContain('path');
  });

  it('offers nothing in prose and below unknown fields', () => {
    expect(at(`${TASK}    text: Run §`)).toEqual([]);
    expect(at('constructor:\n  §')).toEqual([]);
    expect(at('files:\n  a: |\n    §')).toEqual([]);
  });
});

it('completes prose and figures', () => {
  const figure = `${STEP}        kind: figure\n        figure:\n          `;
  expect(labels(`${STEP}        kind: §`)).toContain('figure');
  expect(labels(`${STEP}        kind: question\n        §`)).toEqual(
    expect.arrayContaining(['prose', 'explanation']),
  );
  expect(labels(`${STEP}        prose:\n          §`)).toEqual(['en', 'ko']);
  expect(labels(`${figure}§`)).toEqual(['file', 'alt']);
  expect(labels(`${figure}file: §\nfiles:\n  ship: x`)).toEqual(['ship']);
});
