import { expect, it } from 'vitest';
import type { Task } from './Lesson.ts';
import { withSupplied } from './project.ts';
import { readLesson } from './readLesson.ts';

it.each([
  [{}, 'given', { 'a/b.yaml': 'given' }],
  [{ 'a/b.yaml': '' }, 'given', { 'a/b.yaml': 'given' }],
  [{ 'a/b.yaml': 'mine' }, '', { 'a/b.yaml': 'mine' }],
  [{ 'a/b.yaml': 'mine' }, 'given', { 'a/b.yaml': 'mine', 'a/b-2.yaml': 'given' }],
  [{ 'a/c.yaml': 'given' }, 'given', { 'a/c.yaml': 'given' }],
  [{ 'a/b.yaml': 'given\nmore' }, 'given', { 'a/b.yaml': 'given\nmore' }],
])('never overwrites or repeats a file of %j with %j', (files, text, expected) => {
  const task: Partial<Task> = { files: { 'a/b.yaml': text } };
  expect(withSupplied(files, task as Task)).toEqual(expected);
});

it.each([
  ['files: { shop/a.yaml: a }', '', 3, 'lesson/NAME'],
  ['start: { check: [get: pods] }', '', 3, 'project'],
  ['', 'files: { shop/a.yaml: a }', 8, 'project'],
  ['project: shop', 'files: { blog/a.yaml: a }', 8, 'shop/NAME'],
  ['project: shop', 'writes: { shop/a.yaml: a }', 8, 'solution'],
  ['project: shop', 'open: shop/a.yaml', 8, 'shop/a.yaml'],
])('refuses %j with %j at line %i', (ofLesson, ofTask, line, detail) => {
  const text = `id: a\ntitle: A\n${ofLesson}\ntasks:\n  - id: a\n    text: A\n    check: [get: pods]\n    ${ofTask}\n`;
  expect(readLesson(text)).toMatchObject({ problems: [{ line, detail }] });
});
