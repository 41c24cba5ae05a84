import { KNOWN_ERRORS } from '../../../help/errors/catalog.ts';
import type { ErrorSource } from '../../../help/errors/KnownError.ts';
import type { Worded } from '../../../protocol/problems.ts';
import type { Markdown } from './markdown.ts';
import { parseMarkdown } from './markdown.ts';

const HEADINGS: Readonly<Record<ErrorSource, Worded>> = {
  kubectl: { en: 'kubectl errors', ko: 'kubectl 오류' },
  yaml: { en: 'YAML errors', ko: 'YAML 오류' },
  api: { en: 'API server errors', ko: 'API 서버 오류' },
  cluster: { en: 'Events and connection errors', ko: '이벤트와 연결 오류' },
  docker: { en: 'Docker errors', ko: 'Docker 오류' },
  helm: { en: 'Helm errors', ko: 'Helm 오류' },
  shell: { en: 'Shell errors', ko: '셸 오류' },
};

/** Appends the catalog of errors to a page. The outline and the full-text search get only its groups. */
export function withErrors(page: Markdown, language: keyof Worded): Markdown {
  const parts = Object.entries(HEADINGS).flatMap(([source, heading]) => [
    parseMarkdown(`## ${heading[language]}`),
    ...KNOWN_ERRORS.filter((known) => known.source === source).map((known): Markdown => {
      const { tokens } = parseMarkdown(`### \`${known.message}\`\n\n${known[language]}`);
      tokens[0]!.attrSet('id', known.id);
      return { tokens, sections: [] };
    }),
  ]);
  return {
    tokens: [page, ...parts].flatMap(({ tokens }) => tokens),
    sections: [page, ...parts].flatMap(({ sections }) => sections),
  };
}
