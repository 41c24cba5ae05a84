import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesBelow } from '../../../tooling/build/filesBelow.ts';
import { STANDALONE } from '../stores/panelPlaces.ts';
import { LANGUAGES } from './languages.ts';

const APP = join(import.meta.dirname, '../..');

type Texts = Readonly<Record<string, string>>;

function read(path: string): Texts {
  return JSON.parse(readFileSync(join(APP, path), 'utf8')) as Texts;
}

/** Keys without the plural's ending: Korean has one form, English two. */
function keys(t: Texts): string[] {
  return [...new Set(Object.keys(t).map((k) => k.replace(/_(one|other)$/, '')))].sort();
}

function placeholders(text: string): string[] {
  return [...text.matchAll(/\{\{([^}]+)\}\}/g)].map((m) => m[1]!).sort();
}

const files = filesBelow(APP);
const english = files.filter((f) => f.endsWith('.en.json')).sort();
const others = LANGUAGES.map((l) => l.id).filter((id) => id !== 'en');
const pairs = english.flatMap((f) => others.map((l) => [f.replace(/en\.json$/, `${l}.json`), f]));

describe('texts of the page', () => {
  it('every panel of the dock has a folder with its names, and every such folder is a panel', () => {
    const named = english
      .filter((f) => f.endsWith('/panel.en.json'))
      .map((f) => basename(dirname(f)).replace('course', 'lessons'));
    expect(named.sort()).toEqual([...STANDALONE].sort());
  });
  it('keep the released names of ARIA regions, because scripts find the parts of the page by them', () => {
    const released = readFileSync(
      join(APP, '../../e2e/recordings/released/1.1.0.regions.txt'),
      'utf8',
    );
    const current = new Set(english.flatMap((file) => Object.values(read(file))));
    expect(released.match(/.+/g)!.filter((name) => !current.has(name))).toEqual([]);
  });
  it('have no other name for "Look inside" and "Why"', () => {
    const retired = /(^|\*\*)(Show (how|each step|the packets|the calculation)|The whole table)\b/;
    const texts = english.flatMap((file) => Object.values(read(file)));
    expect(texts.filter((text) => retired.test(text))).toEqual([]);
  });
  it('no two files are one namespace', () => {
    const names = english.map((f) => f.replace(/.*\//, '')).filter((f) => f !== 'panel.en.json');
    expect(names).toEqual([...new Set(names)]);
  });
  it.each(pairs)('%s has the keys of %s', (other, en) => {
    expect(files).toContain(other);
    expect(keys(read(other!))).toEqual(keys(read(en!)));
  });
  it.each(pairs)('%s names the same things as %s', (other, path) => {
    const en = read(path!);
    for (const [key, text] of Object.entries(read(other!))) {
      const said = en[key] ?? en[`${key.replace(/_other$/, '')}_other`] ?? '';
      expect([key, ...new Set(placeholders(text))]).toEqual([key, ...new Set(placeholders(said))]);
    }
  });
  it.each(pairs.flat())('%s leaves no text empty', (path) => {
    const empty = Object.entries(read(path)).filter(([, text]) => text.trim() === '');
    expect(empty).toEqual([]);
  });
});
