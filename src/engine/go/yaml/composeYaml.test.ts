import { expect, it } from 'vitest';
import { composeYaml } from './composeYaml.ts';
import { DEPTH_MAX } from '../depth.ts';

it('stops reading where a text nests too deeply', () => {
  const { deepAt, lines } = composeYaml('[\n'.repeat(100_000));
  expect(deepAt).toBe(2 * DEPTH_MAX);
  expect(lines.lineStarts.length).toBeLessThan(DEPTH_MAX + 5);
  expect(composeYaml(`${'- '.repeat(DEPTH_MAX)}a`).deepAt).toBeUndefined();
});

it('reads an escaped apostrophe between double quotes, as Go does', () => {
  const [document] = composeYaml(String.raw`"a\'": ["\'b\'", "c\\'", 'd\']`).documents;
  expect(document!.errors).toEqual([]);
  expect(document!.toJS()).toEqual({ "a'": ["'b'", "c\\'", 'd\\'] });
});
