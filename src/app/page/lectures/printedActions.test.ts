import { expect, it } from 'vitest';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { printedCommands, printedFiles } from './printedActions.ts';
import type { Slide } from './Slide.ts';

const read = readLecture(`id: demo
title: Demo
chapters:
  - title: One
    steps:
      - id: recorded
        kind: tour
        text: Text
        command: kubectl create -f db.yaml
        do:
          - { apply: web, at: 1s }
          - { run: kubectl create -f db.yaml, files: { db.yaml: db-2 }, at: 2s }
          - { run: kubectl get pods, at: 3s }
        at: 4s
      - id: secret
        kind: tour
        text: Text
        do:
          - { run: kubectl create secret generic db --from-literal=password=demo, at: 5s }
          - { run: kubectl create secret generic env --from-env-file=a, files: { a: web }, at: 6s }
          - { apply: keys, at: 7s }
        at: 8s
  - title: Two
    steps:
      - { id: written, kind: tour, text: Text, command: kubectl get pods, do: [apply: web] }
files: { web: 'kind: Pod', db-2: 'kind: Service', keys: 'kind: Secret' }
`);
if ('problems' in read) throw new Error(JSON.stringify(read.problems));
const { chapters, files } = read.value;
const [recorded, written] = chapters.map(({ steps }) => steps[0]!);
const slide: Slide = { at: 0, vars: {} };

it('a recorded step prints all commands and their files', () => {
  const rows = [{ kind: 'command', text: '$ kubectl get pods' }] as const;
  expect(printedCommands(recorded!, { ...slide, evidence: [{ is: 'output', rows }] })).toEqual([
    'kubectl apply -f web.yaml',
    'kubectl create -f db.yaml',
  ]);
  expect(printedFiles(recorded!, files)).toMatchObject([
    { name: 'web.yaml', text: 'kind: Pod' },
    { name: 'db.yaml', text: 'kind: Service' },
  ]);
});

it('a written step prints only the command that its author chose', () => {
  expect(printedCommands(written!, slide)).toEqual(['kubectl get pods']);
  expect(printedFiles(written!, files)).toEqual([]);
});

it('a recorded step prints no values of a Secret', () => {
  const step = chapters[0]!.steps[1]!;
  expect(printedCommands(step, slide)).toEqual([
    'kubectl create secret generic db …',
    'kubectl create secret generic env …',
    'kubectl apply -f keys.yaml',
  ]);
  expect(printedFiles(step, files)).toEqual([]);
});
