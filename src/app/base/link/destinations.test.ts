import { expect, it } from 'vitest';
import { destinationOf } from './destinations.ts';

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
  expect(destinationOf(new URL(url, 'http://host/'))).toBe(name);
});
