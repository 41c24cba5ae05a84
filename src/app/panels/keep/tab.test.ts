import { expect, it, onTestFinished, vi } from 'vitest';
import { followLink, isReloadBehind, linkOf, readTab, writeTab } from './tab.ts';

const url = (rest: string): URL => new URL(rest, 'https://example.org/');

it.each([
  ['?lang=ko&paused=1&theme=dark#Pod/default/web', ''],
  ['?seed=2&lang=en&scenario=small', 'scenario=small&seed=2'],
  ['?lesson=raft', 'lesson=raft'],
  ['#wait=5s&select=Node/cp-1', 'wait=5s'],
])('%s names the cluster "%s"', (address, link) => {
  expect(linkOf(url(address))).toBe(link);
});

it('keeps its visit when the page changes the address', () => {
  const items = new Map<string, string>();
  const sessionStorage = { getItem: items.get.bind(items), setItem: items.set.bind(items) };
  vi.stubGlobal('window', { sessionStorage, location: url('?lesson=raft') });
  followLink();
  expect(readTab()).toBeUndefined();
  writeTab({ visit: 'a', link: '', other: 'b' });
  followLink();
  expect(readTab()).toEqual({ visit: 'a', link: 'lesson=raft', other: 'b', trail: [''] });
  items.set('kubarium.visit', '{"visit":');
  expect(readTab()).toBeUndefined();
});

it.each([
  ['?lesson=raft', 'reload', true],
  ['?lesson=raft', 'navigate', false],
  ['?lesson=dns', 'reload', false],
  ['#wait=5s', 'reload', false],
])('at %s, a page loaded by "%s" is behind the last one: %s', (address, type, isBehind) => {
  vi.stubGlobal('window', { location: url(address) });
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as never]);
  onTestFinished(() => void vi.restoreAllMocks());
  const tab = { visit: 'a', link: '', trail: ['wait=5s', 'lesson=raft'] };
  expect(isReloadBehind(tab, linkOf(url(address)))).toBe(isBehind);
});

it('has no visit without storage', () => {
  vi.stubGlobal('window', {});
  writeTab({ visit: 'a', link: '' });
  expect(readTab()).toBeUndefined();
});
