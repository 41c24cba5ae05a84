import { escapeHtml } from '../../go/escapeHtml.ts';
import type { Blog, Post } from './wordPressData.ts';

// These pages are our own. Only their paths and the names of their fields are those of WordPress.

/** The installer. */
export const INSTALL_PATH = '/wp-admin/install.php';

/** The form for a new post. */
export const NEW_POST_PATH = '/wp-admin/post-new.php';

/** The home page has so many posts, and so many characters of each. */
const LISTED_MAX = 5;
const EXCERPT_MAX = 200;

const ENGLISH = {
  simplified: 'A simplified page that stands in for WordPress. It needs no login.',
  setup: 'WordPress needs a database',
  unconfigured:
    'It is running, but has nowhere to keep posts. Set WORDPRESS_DB_HOST to connect a database.',
  install: 'Install WordPress',
  connected: 'The database is connected, and holds no blog.',
  name: 'Name of your blog',
  begin: 'Install',
  installed: 'Your blog is already installed.',
  unnamed: 'My blog',
  home: 'Go to the blog',
  write: 'Write a post',
  title: 'Title',
  content: 'Text',
  publish: 'Publish',
  untitled: '(no title)',
  empty: 'There are no posts yet.',
  missing: 'Post not found',
  otherPage: 'This page is not modelled.',
  otherDatabase: 'The data of this database is not modelled, so it cannot hold a blog.',
};

const KOREAN: typeof ENGLISH = {
  simplified: 'WordPress를 대신하는 간소화된 페이지입니다. 로그인은 생략했습니다.',
  setup: 'WordPress에 데이터베이스가 필요합니다',
  unconfigured:
    '실행 중이지만 글을 저장할 곳이 없습니다. WORDPRESS_DB_HOST를 설정해 데이터베이스를 연결하세요.',
  install: 'WordPress 설치',
  connected: '데이터베이스에 연결되었습니다. 저장된 블로그는 없습니다.',
  name: '블로그 이름',
  begin: '설치하기',
  installed: '블로그가 이미 설치되어 있습니다.',
  unnamed: '내 블로그',
  home: '블로그로 가기',
  write: '글쓰기',
  title: '제목',
  content: '내용',
  publish: '게시하기',
  untitled: '(제목 없음)',
  empty: '아직 글이 없습니다.',
  missing: '글을 찾을 수 없습니다',
  otherPage: '이 페이지는 시뮬레이션하지 않습니다.',
  otherDatabase: '이 데이터베이스의 데이터는 시뮬레이션하지 않으므로 블로그를 저장할 수 없습니다.',
};

const paragraph = (html: string): string => `<p>${html}</p>`;
const paragraphs = (text: string): string =>
  text
    .split('\n')
    .map((line) => paragraph(escapeHtml(line)))
    .join('\n');
const link = (path: string, html: string): string => `<a href="${path}">${html}</a>`;

/** The pages of a blog in the language that a client asks for. */
export class WordPressPages {
  readonly #words: typeof ENGLISH;

  constructor(acceptedLanguages = '') {
    this.#words = acceptedLanguages.startsWith('ko') ? KOREAN : ENGLISH;
  }

  /** Stands in for the form that asks for a database. */
  setup(): string {
    return this.#page(this.#words.setup, paragraph(this.#words.unconfigured));
  }

  /** Has the same heading afterwards, so a check that looks for it still passes. */
  installer(isInstalled: boolean): string {
    const { install, installed, connected, name, begin } = this.#words;
    if (isInstalled) return this.#page(install, paragraph(installed), this.#wayHome());
    return this.#page(
      install,
      paragraph(connected),
      `<form method="post" action="${INSTALL_PATH}?step=2">`,
      paragraph(`<label>${name} <input name="weblog_title"></label>`),
      paragraph(`<button>${begin}</button>`),
      '</form>',
    );
  }

  withoutData(): string {
    return this.#page(this.#words.install, paragraph(this.#words.otherDatabase));
  }

  /** The newest posts. */
  home({ title, posts }: Blog): string {
    const { unnamed, write, empty } = this.#words;
    const listed = posts.map((post, n) => {
      const excerpt = post.content.slice(0, EXCERPT_MAX);
      const more = excerpt === post.content ? '' : '…';
      return `<h2>${link(`/?p=${n + 1}`, this.#titleOf(post))}</h2>\n${paragraphs(excerpt + more)}`;
    });
    return this.#page(
      escapeHtml(title) || unnamed,
      paragraph(link(NEW_POST_PATH, write)),
      ...(posts.length > 0 ? listed.slice(-LISTED_MAX).toReversed() : [paragraph(empty)]),
    );
  }

  post(post: Post | undefined): string {
    if (!post) return this.#page(this.#words.missing, this.#wayHome());
    return this.#page(this.#titleOf(post), paragraphs(post.content), this.#wayHome());
  }

  editor(): string {
    const { write, title, content, publish } = this.#words;
    return this.#page(
      write,
      `<form method="post" action="${NEW_POST_PATH}">`,
      paragraph(`<label>${title} <input name="post_title"></label>`),
      paragraph(`<label>${content} <textarea name="content"></textarea></label>`),
      paragraph(`<button>${publish}</button>`),
      '</form>',
      this.#wayHome(),
    );
  }

  other(): string {
    return this.#page('WordPress', paragraph(this.#words.otherPage), this.#wayHome());
  }

  #titleOf({ title }: Post): string {
    return escapeHtml(title) || this.#words.untitled;
  }

  #wayHome(): string {
    return paragraph(link('/', this.#words.home));
  }

  #page(heading: string, ...parts: readonly string[]): string {
    return [`<h1>${heading}</h1>`, ...parts, `<footer>${this.#words.simplified}</footer>\n`].join(
      '\n',
    );
  }
}
