import { expect, it, onTestFinished, vi } from 'vitest';
import { followFocus, TEXT_FIELDS } from './followFocus.ts';
import { edits, isForField, keyIn, KEYS } from './keys.ts';

function press(key: string, held: Partial<Record<'ctrlKey' | 'metaKey' | 'shiftKey', true>> = {}) {
  return { key, ctrlKey: false, metaKey: false, altKey: false, shiftKey: false, ...held };
}

it('a press means what the table says, with Ctrl or Command, in either case', () => {
  expect(keyIn('page', press(' '))).toBe('play');
  expect(keyIn('page', press('?', { shiftKey: true }))).toBe('keys');
  expect(keyIn('page', press('z', { metaKey: true }))).toBe('undo');
  expect(keyIn('page', press('Z', { ctrlKey: true, shiftKey: true }))).toBeUndefined();
  expect(keyIn('page', press('z'))).toBeUndefined();
  expect(keyIn('presenter', press('B', { shiftKey: true }))).toBe('blank');
});

it('leaves Escape to its stack, except in nano', () => {
  expect(keyIn('present', press('Escape'))).toBeUndefined();
  expect(keyIn('lecture', press('Escape'))).toBeUndefined();
  expect(keyIn('nano', press('Escape'))).toBe('cancel');
});

it('Present and lectures give no shared key another meaning', () => {
  const shared = new Set<string>(Object.values(KEYS.presenter).flat());
  const own = [...Object.values(KEYS.present), ...Object.values(KEYS.lecture)].flat();
  expect(own.filter((key) => shared.has(key))).toEqual([]);
});

it('no key means two things in one place', () => {
  for (const place of Object.values(KEYS)) {
    const keys = Object.values<readonly string[]>(place).flat();
    expect(keys).toEqual([...new Set(keys)]);
  }
});

it.each([
  ['ㅠ', 'KeyB', 'blank'],
  ['Process', 'KeyB', 'blank'],
  ['Process', 'Enter', undefined],
  ['Process', 'Tab', undefined],
])('reads the key value %s of an input method from the key %s', (key, code, action) => {
  const modifiers = { ctrlKey: false, metaKey: false, altKey: false, shiftKey: false };
  expect(keyIn('presenter', { key, code, ...modifiers })).toBe(action);
});

/** Returns an element that matches only these selectors. */
function element(...selectors: readonly string[]): EventTarget {
  const closest = (wanted: string) => (selectors.includes(wanted) ? {} : null);
  return Object.assign(new EventTarget(), { closest });
}

const SHORTCUTS = [
  ...new Set(
    [KEYS.page, KEYS.presenter, KEYS.present, KEYS.lecture, KEYS.live, KEYS.slides].flatMap(
      (place) => Object.values<readonly string[]>(place).flat(),
    ),
  ),
];

it('a text field gets every shortcut but those that edit nothing', () => {
  const passed = SHORTCUTS.filter((key) => !edits(key, element(TEXT_FIELDS)));
  expect(passed.toSorted()).toEqual([
    'F2',
    'F8',
    'Mod+Enter',
    'Mod+k',
    'Mod+p',
    'PageDown',
    'PageUp',
  ]);
  expect(SHORTCUTS.filter((key) => !edits(key, element('[data-own-keys]')))).toEqual(['F2']);
  expect(SHORTCUTS.filter((key) => edits(key, element()))).toEqual([]);
});

it.each([
  ['input[type=range]', ['ArrowRight', 'Home'], ['ArrowRight', 'Home']],
  ['select', ['ArrowRight', 'Home', 'n'], ['ArrowRight', 'Home', 'n', 'Space', 'Enter']],
  ['input[type=radio]', [], ['ArrowRight', 'Space']],
  ['input[type=checkbox]', [], ['Space']],
])('%s gets %j after a click, and %j after Tab', (selector, clicked, tabbed) => {
  const page = Object.assign(new EventTarget(), {
    document: { activeElement: { contains: () => false } },
  });
  followFocus(page as unknown as Window);
  const field = element(selector, selector.replace(/\[.*/, ''));
  const taken = () =>
    ['ArrowRight', 'Home', 'n', 'Space', 'Enter', 'PageDown'].filter((key) => edits(key, field));
  page.dispatchEvent(new Event('pointerdown'));
  expect(taken()).toEqual(clicked);
  page.dispatchEvent(Object.assign(new Event('keyup'), { key: 'Tab' }));
  expect(taken()).toEqual(tabbed);
});

it("a text field gets an input method's keys, and a Mac's Ctrl+K", () => {
  vi.stubGlobal('navigator', { userAgent: 'Macintosh' });
  onTestFinished(() => void vi.unstubAllGlobals());
  const presses = [
    { ...press('Process'), code: 'KeyB' },
    press('k', { ctrlKey: true }),
    press('k', { metaKey: true }),
  ];
  expect(presses.map((one) => isForField({ ...one, target: element(TEXT_FIELDS) }))).toEqual([
    true,
    true,
    false,
  ]);
});
