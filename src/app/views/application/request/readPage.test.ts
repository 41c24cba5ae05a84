import { expect, it } from 'vitest';
import { escapeHtml } from '../../../../go/escapeHtml.ts';
import { readPage } from './readPage.ts';

it('shows an escaped message as it was written, with its background', () => {
  const title = `</h1><b>Kim's</b> "책" &amp; more`;
  const body = `<body style="background: #08735a;"><h1>${escapeHtml(title)}</h1><p>v1</p></body>`;
  expect(readPage(body)).toEqual({ title, text: 'v1', background: '#08735a' });
});
