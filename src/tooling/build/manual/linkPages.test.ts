import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { linkPages } from './linkPages.ts';
import { renderArticle } from './renderArticle.ts';

const project = mkdtempSync(join(tmpdir(), 'kubarium-manual-'));
mkdirSync(join(project, 'src/docs'), { recursive: true });
writeFileSync(join(project, 'src/SPEC.md'), '# Rules\n\n## 첫 `Pod`\n\n[Example](example.txt)');
writeFileSync(join(project, 'src/example.txt'), '<b>\n```\n[not a link](missing.md)');
mkdirSync(join(project, 'src/course/scenarios/experiments'), { recursive: true });
writeFileSync(join(project, 'src/course/scenarios/experiments/a.yaml'), 'id: a');
afterAll(() => rmSync(project, { recursive: true }));

function render(text: string): readonly string[] {
  writeFileSync(join(project, 'src/docs/index.md'), `# Home\n\n${text}`);
  return linkPages(project, (file) => file).map(renderArticle);
}

it('publishes the files that the manual links to, directly or indirectly', () => {
  const [home, rules, example] = render('[Rules](../SPEC.md#첫-pod)');
  expect(home).toContain('href="src-SPEC.html#첫-pod"');
  expect(rules).toMatch(/id="첫-pod"[^]*href="src-example-txt.html"/);
  expect(example).toContain('&lt;b&gt;\n```\n[not a link](missing.md)');
});

it('keeps the released URL of a page about recordings', () => {
  mkdirSync(join(project, 'e2e/recordings/golden'), { recursive: true });
  writeFileSync(join(project, 'e2e/recordings/golden/README.md'), '# Recordings');
  const [home] = render('[Recordings](../../e2e/recordings/golden/README.md)');
  expect(home).toContain('href="e2e-golden-README.html"');
});

it('embeds an experiment only where its link is a paragraph of its own', () => {
  const link = '[Why?](../course/scenarios/experiments/a.yaml)';
  expect(render(link)[0]).toContain(
    '<p data-experiment="a"><a href="../?experiment=a&amp;lang=en">',
  );
  for (const text of [`See ${link}`, `${link} and ${link}`, `- ${link}`])
    expect(render(text)[0]).not.toContain('experiment=');
  expect(() => render(link.replace('a.yaml', 'b.yaml'))).toThrow('broken links');
});

it('opens Kubarium instead of the file if a link has URL parameters', () => {
  expect(render('[Week 1](../example.txt?panel=lessons&chapter=why)')).toEqual([
    expect.stringContaining('href="../?panel=lessons&amp;chapter=why&amp;lang=en"'),
  ]);
  expect(() => render('[Week 1](missing.txt?panel=lessons)')).toThrow('broken links');
});

it('links a picture to its file, but not a symbol, whose link would have no name', () => {
  writeFileSync(join(project, 'src/docs/plug.svg'), '<svg/>');
  expect(render('![A plug](plug.svg)')[0]).toMatch(/<p><a [^>]+><img [^>]+alt="A plug">/);
  expect(render('![](plug.svg) Plug')[0]).toMatch(/<p><img class="symbol" [^>]+alt=""> Plug/);
});

it.each(['[a](missing.md)', '[a](#missing)', '[a](../SPEC.md#missing)', '![a](missing.webp)'])(
  'fails for %s',
  (link) => {
    expect(() => render(link)).toThrow(/broken links:\n.*index\.md: .*missing/);
  },
);
