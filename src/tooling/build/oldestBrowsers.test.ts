import { expect, it } from 'vitest';
import { readOldestBrowsers } from './oldestBrowsers.ts';

const TABLE = `| Browser | Minimum version |
|---|---|
| Chrome | 1 |
| Edge | 2 |
| Firefox | 3 |
| Safari, including on an iPad | 4.5 |
`;

it('reads the minimum versions from a table, and applies that of Safari to iOS', () => {
  expect(readOldestBrowsers(TABLE)).toEqual({
    chrome: 1,
    edge: 2,
    firefox: 3,
    safari: 4.5,
    safari_ios: 4.5,
  });
});

it('rejects a table in which a version is not a number', () => {
  expect(() => readOldestBrowsers(TABLE.replace('3', 'ESR'))).toThrow(
    'no minimum version for Firefox',
  );
});
