import type { LucideIcon } from 'lucide-react';
import {
  ArrowUpRight,
  BookOpen,
  FlaskConical,
  GraduationCap,
  Lightbulb,
  Network,
  Newspaper,
  Presentation,
} from 'lucide-react';
import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import type { SearchKind } from '../../../../help/search/SearchEntry.ts';
import type { SearchResult } from '../../../../help/search/SearchIndex.ts';

const ICONS: Readonly<Record<SearchKind, LucideIcon>> = {
  experiment: FlaskConical,
  lesson: GraduationCap,
  paragraph: Newspaper,
  lecture: Presentation,
  example: Network,
  manual: BookOpen,
  error: Lightbulb,
};

/**
 * A search result. It opens in a new tab, which has a cluster and files of its own, so no result can
 * affect the user's work. Without `noopener`, that tab would inherit this tab's visit.
 */
export function ResultLink({ result, ...rest }: { result: SearchResult } & ComponentProps<'a'>) {
  const { t } = useTranslation('search');
  const { kind, title, context, snippet, language, url } = result;
  const Icon = ICONS[kind];
  return (
    <a
      className="search-result"
      data-kind={kind}
      href={url}
      target="_blank"
      rel="noopener"
      {...rest}
    >
      <span className="search-kind">
        <Icon size={18} strokeWidth={1.75} aria-hidden />
        {t(`kind.${kind}`)}
      </span>
      <span className="search-title" lang={language}>
        <b>{title}</b> {context && <span className="dim">{context}</span>}
      </span>
      <span className="search-snippet" lang={language}>
        {snippet.map(({ text, isMatch }, at) => (isMatch ? <mark key={at}>{text}</mark> : text))}
      </span>
      <ArrowUpRight className="search-arrow" size={16} aria-hidden />
    </a>
  );
}
