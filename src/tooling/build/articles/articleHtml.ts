import { LANGUAGES } from '../../../app/base/i18n/languages.ts';
import { typeScaleStyles } from '../../../app/base/kit/typeScale.ts';
import { articleFile } from '../../../app/base/link/articleFile.ts';
import { escapeHtml } from '../manual/markdown.ts';

/** A built-in article in one language. */
export interface RenderedArticle {
  readonly id: string;
  readonly language: string;
  readonly title: string;
  readonly about: string;
  readonly markup: string;
}

/** What all articles of a build have in common. */
export interface Site {
  /** The content of the Content Security Policy. */
  readonly policy: string;
  /** The tags for fonts, styles and the script. */
  readonly tags: readonly string[];
  /** With a closing slash. */
  readonly publicUrl: string | undefined;
}

const meta = (attribute: string, name: string, content: string): string =>
  `<meta ${attribute}="${name}" content="${escapeHtml(content)}">`;

/** Search engines accept these only with absolute URLs. */
function publicTags({ id, language }: RenderedArticle, publicUrl: string): readonly string[] {
  const urlIn = (lang: string): string => escapeHtml(publicUrl + articleFile(id, lang));
  return [
    `<link rel="canonical" href="${urlIn(language)}">`,
    `<meta property="og:url" content="${urlIn(language)}">`,
    ...LANGUAGES.map(
      ({ id: lang }) => `<link rel="alternate" hreflang="${lang}" href="${urlIn(lang)}">`,
    ),
  ];
}

/** Returns the HTML page of an article. */
export function articleHtml(article: RenderedArticle, { policy, tags, publicUrl }: Site): string {
  const { id, language, title, about, markup } = article;
  return [
    '<!doctype html>',
    `<html lang="${language}" data-lecture="${id}">`,
    '<head>',
    '<meta charset="utf-8">',
    meta('http-equiv', 'Content-Security-Policy', policy),
    meta('name', 'viewport', 'width=device-width, initial-scale=1'),
    `<title>${escapeHtml(title)} · Kubarium</title>`,
    ...tags,
    `<style>${typeScaleStyles()}</style>`,
    '<link rel="icon" href="./favicon.svg" type="image/svg+xml">',
    meta('name', 'description', about),
    meta('property', 'og:type', 'article'),
    meta('property', 'og:site_name', 'Kubarium'),
    meta('property', 'og:title', title),
    meta('property', 'og:description', about),
    meta('property', 'og:image', `${publicUrl ?? './'}preview.png`),
    meta('name', 'twitter:card', 'summary_large_image'),
    ...(publicUrl ? publicTags(article, publicUrl) : []),
    '</head>',
    `<body><div id="root">${markup}</div></body>`,
    '</html>\n',
  ].join('\n');
}

/** Returns `sitemap.xml` for some paths of the site. */
export function sitemapXml(paths: readonly string[], publicUrl: string): string {
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">',
    ...paths.map((path) => `<url><loc>${escapeHtml(publicUrl + path)}</loc></url>`),
    '</urlset>\n',
  ].join('\n');
}
