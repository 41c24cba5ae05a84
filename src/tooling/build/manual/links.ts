import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Token } from 'markdown-it';
import type { Markdown } from './markdown.ts';

/** A link or picture that refers to a file of the project. */
interface LocalLink {
  readonly token: Token;
  readonly attribute: 'href' | 'src';
  readonly written: string;
  /** The absolute path of the file. */
  readonly target: string;
  readonly anchor: string | undefined;
  /** With URL parameters, the published link opens Kubarium. In the repository, it opens the file. */
  readonly query: string | undefined;
}

export function localLinks(file: string, { tokens }: Markdown): readonly LocalLink[] {
  return tokens
    .flatMap(({ children }) => children ?? [])
    .flatMap((token) => {
      const attribute = token.type === 'image' ? 'src' : 'href';
      const written = decodeURI(String(token.attrGet(attribute) ?? ''));
      if (written === '' || /^\w+:/.test(written)) return [];
      const [url = '', anchor] = written.split('#');
      const [path, query] = url.split('?');
      const target = path ? join(dirname(file), path) : file;
      return { token, attribute, written, anchor, query, target };
    });
}

/** Returns the links and pictures of a file whose target or heading does not exist. */
export function brokenLinksIn(file: string, read: (file: string) => Markdown): readonly string[] {
  const exists = ({ target, anchor }: LocalLink): boolean =>
    existsSync(target) &&
    (anchor === undefined || read(target).sections.some((section) => section.anchor === anchor));
  return localLinks(file, read(file))
    .filter((link) => !exists(link))
    .map(({ written }) => written);
}
