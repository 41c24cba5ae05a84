import { expect, it } from 'vitest';
import { classifyUrl } from './destinations.ts';

it.each([
  ['', 'playground'],
  ['?do=echo;lecture=x', 'playground'],
  ['?embed=map&experiment=room', 'playground'],
  ['#experiment=1.abc', 'experiment'],
  ['?lang=ko&amp;lecture=core-concepts', 'slides'],
  ['?read=1#lecture=1.abc&step=start', 'article'],
  ['?lesson=raft&panel=lessons', 'lesson'],
  ['?course=https://school.example/course.yaml', 'lesson'],
  ['?exam=7', 'lesson'],
  ['?lesson=raft#course=1.abc', 'course'],
  ['?panel=lessons&chapter=why', 'course'],
])('"%s" leads to the destination %s', (url, name) => {
  expect(classifyUrl(new URL(url, 'http://host/')).destination).toBe(name);
});

it.each([
  ['?lesson=raft&panel=lessons', { name: 'lesson/raft', needsCluster: true }],
  ['?lesson=raft#lecture=1.abc', { kind: 'lecture', name: 'lecture/1.abc', isInFragment: true }],
  ['?embed=&experiment=room', { kind: 'experiment', isInFragment: false }],
  ['?lecture=core-concepts&read=1', { needsCluster: false }],
  ['?panel=lessons&section=index&utm_source=mail', { name: '', needsCluster: false }],
  ['?panel=lessons&section=test', { needsCluster: true }],
  ['#course=1.abc', { courseCode: '1.abc', isInFragment: true, needsCluster: false }],
])('"%s" is classified as %o', (url, target) => {
  expect(classifyUrl(new URL(url, 'http://host/'))).toMatchObject(target);
});
