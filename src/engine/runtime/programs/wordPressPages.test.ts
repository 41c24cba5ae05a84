import { expect, it } from 'vitest';
import { WordPressPages } from './wordPressPages.ts';

it('keeps the lines of a post apart, on the home page and on its own', () => {
  const pages = new WordPressPages();
  const post = { title: 'Hello', content: 'one\n<two>' };
  for (const page of [pages.home({ title: 'Diary', posts: [post] }), pages.post(post)])
    expect(page).toContain('<p>one</p>\n<p>&lt;two&gt;</p>');
});
