import { expect, it } from 'vitest';
import { escapeHtml } from '../../../../engine/go/escapeHtml.ts';
import { readPage } from './readPage.ts';

const text = (words: string, href?: string) => ({ is: 'text', text: words, href });
const paragraph = (...parts: readonly object[]) => ({ is: 'paragraph', parts });

it('shows an escaped message as it was written, with its background', () => {
  const title = `</h1><b>Kim's</b> "책" &amp; more`;
  const body = `<body style="background: #08735a;"><h1>${escapeHtml(title)}</h1><p>v1</p></body>`;
  expect(readPage(body)).toEqual({
    blocks: [{ is: 'title', parts: [text(title)] }, paragraph(text('v1'))],
    background: '#08735a',
  });
});

it.each(['book', '{"a": "<p>"}', '1 < 2'])('does not take %s for a page', (body) => {
  expect(readPage(body)).toBeUndefined();
});

it('finds links, however their attributes are written', () => {
  const body = `<p>See <A title="a > b" HREF='/a?x=1&amp;y=2'>the <b>menu</b></a>, <a href=b.html>&#xD55C;</a> <a name=c>too</a>`;
  expect(readPage(body)!.blocks).toEqual([
    paragraph(
      text('See '),
      text('the menu', '/a?x=1&y=2'),
      text(', '),
      text('한', 'b.html'),
      text(' too'),
    ),
  ]);
});

it('reads the controls of a form, except those that need a script or a file', () => {
  const body = `<form action="/order" method=POST><input type=hidden name=id value=7>
<input type=checkbox name=gift checked><select name=size><option>S<option value=l selected>Large</select>
<textarea name=note><b>Hi</b></textarea><input type=file name=photo><input name=old disabled>
<button type=button>Count</button><button name=do value=buy><b>Buy</b></button></form><input name=stray>`;
  const [form, ...others] = readPage(body)!.blocks;
  expect(others).toEqual([]);
  expect(form).toMatchObject({ action: '/order', isPost: true });
  const parts = form?.is === 'form' ? form.lines.flatMap((line) => line.parts) : [];
  expect(parts.filter(({ is }) => is !== 'text')).toMatchObject([
    { is: 'hidden', name: 'id', value: '7' },
    { is: 'checkbox', name: 'gift', value: 'on', isChecked: true },
    { is: 'select', name: 'size', value: 'l', options: [{ value: 'S' }, { label: 'Large' }] },
    { is: 'lines', name: 'note', value: '<b>Hi</b>' },
    { is: 'submit', name: 'do', value: 'buy', label: 'Buy' },
  ]);
});

it.each([
  ['<script>alert(1)</script >ok', 'ok'],
  ['ok<script>alert(1)', 'ok'],
  ['<img src=x onerror="alert(1)">ok<iframe src="//example.com"></iframe>', 'ok'],
  ['<svg/onload=alert(1)>ok<!-- <a href=/x>no</a> -->', 'ok'],
  ['&lt;script&gt;&#60;b&#x3e;&#99999999;&constructor;', '<script><b>&#99999999;&constructor;'],
  [`<a "${'<a "'.repeat(900)}`, expect.stringMatching(/^<a "/)],
])('keeps only the text of hostile markup (%#)', (markup, shown) => {
  expect(readPage(`<body>${markup}`)!.blocks).toEqual([paragraph(text(shown))]);
});
