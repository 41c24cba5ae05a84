import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { KeyWindow } from '../../../tooling/testing/KeyWindow.ts';
import type { EscapeLevel } from './escapeStack.ts';
import { closeOnEscape } from './escapeStack.ts';

let page: KeyWindow;
let closed: string[];

beforeEach(() => {
  page = new KeyWindow();
  closed = [];
});

function open(name: string, level?: EscapeLevel): () => void {
  const remove = closeOnEscape(() => {
    closed.push(name);
    remove();
  }, level);
  onTestFinished(remove);
  return remove;
}

const inside = (selector: string) => ({
  closest: (wanted: string) => (wanted.includes(selector) ? {} : null),
});

it('closes one thing for each press, the newest first', () => {
  open('drawer');
  open('menu');
  expect(page.pressEscape().defaultPrevented).toBe(true);
  expect(closed).toEqual(['menu']);
  page.pressEscape();
  expect(closed).toEqual(['menu', 'drawer']);
  expect(page.pressEscape().defaultPrevented).toBe(false);
});

it('closes higher levels first, in whatever order they opened', () => {
  open('control plane', 'view');
  open('menu');
  open('Present', 'presentation');
  open('scene', 'view');
  for (let press = 0; press < 4; press++) page.pressEscape();
  expect(closed).toEqual(['menu', 'Present', 'scene', 'control plane']);
});

it('skips a thing that was closed in another way', () => {
  open('drawer');
  const remove = open('table');
  open('menu');
  remove();
  page.pressEscape();
  page.pressEscape();
  expect(closed).toEqual(['menu', 'drawer']);
});

it.each([
  ['another key', { key: 'Enter' }],
  ['a key that Radix has handled', { defaultPrevented: true }],
  ['a key that is held down', { repeat: true }],
  ['a composition', { isComposing: true }],
  ['Monaco', { target: inside('.monaco-editor') }],
  ['the terminal', { target: inside('.xterm') }],
  ['vi', { target: inside('[data-own-keys]') }],
  ['a search with text', { target: { type: 'search', value: 'web' } }],
  ['a field with text', { target: { type: 'text', value: 'Kim' } }],
])('closes nothing for %s', (_, details) => {
  open('drawer');
  page.pressEscape(details);
  expect(closed).toEqual([]);
});

it.each([
  { type: 'search', value: '' },
  { type: 'radio', value: 'on' },
])('closes the top thing from the field %o', (target) => {
  open('drawer');
  page.pressEscape({ target });
  expect(closed).toEqual(['drawer']);
});

it("leaves the key to the browser's own dialog", () => {
  open('drawer');
  page.hasNativeDialog = true;
  expect(page.pressEscape().defaultPrevented).toBe(false);
  expect(closed).toEqual([]);
});

it('keeps the key of a composition from dialogs, but not from the terminal', () => {
  let stops = 0;
  const composing = { isComposing: true, stopPropagation: () => stops++ };
  page.pressEscape({ ...composing, target: inside('.xterm') });
  expect(stops).toBe(0);
  page.pressEscape(composing);
  expect(stops).toBe(1);
});

it.each([
  { type: 'text', value: 'web' },
  { type: 'search', value: '' },
  { type: 'textarea', value: 'My notes' },
])('gives the keys back from the field %o to the presentation', (field) => {
  let blurs = 0;
  open('Present', 'presentation');
  page.pressEscape({ target: { ...field, blur: () => blurs++ } });
  expect({ blurs, closed }).toEqual({ blurs: 1, closed: [] });
});
