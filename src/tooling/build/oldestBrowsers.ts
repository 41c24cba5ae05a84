import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { CompatData, Identifier } from '@mdn/browser-compat-data';

const MANUAL_PAGE = join(import.meta.dirname, '../../docs/page.md');

/** Reads the minimum versions from the manual's table, so that what it promises is what is checked. */
export function readOldestBrowsers(markdown: string) {
  const rows = [...markdown.matchAll(/^\| (\w+)[^|]*\| ([\d.]+) \|/gm)];
  const versionOf = (name: string): number => {
    const row = rows.find(([, browser]) => browser === name);
    if (!row) throw new Error(`${MANUAL_PAGE} lists no minimum version for ${name}`);
    return Number(row[2]);
  };
  return {
    chrome: versionOf('Chrome'),
    edge: versionOf('Edge'),
    firefox: versionOf('Firefox'),
    safari: versionOf('Safari'),
    safari_ios: versionOf('Safari'),
  };
}

const OLDEST = readOldestBrowsers(readFileSync(MANUAL_PAGE, 'utf8'));

/** Returns MDN's compatibility tables. They are large, so they are read on first use. */
export function compatibilityData(): CompatData {
  return createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData;
}

/** Returns whether every supported browser has a feature, without a flag or a prefix. */
export function isOldEnough(feature: Identifier): boolean {
  return Object.entries(OLDEST).every(([browser, oldest]) =>
    [feature.__compat?.support[browser as keyof typeof OLDEST] ?? []]
      .flat()
      .some(
        (s) =>
          !(s.flags ?? s.prefix ?? s.alternative_name) &&
          parseFloat(String(s.version_added).replace('≤', '')) <= oldest &&
          !(parseFloat(String(s.version_removed)) <= oldest),
      ),
  );
}
