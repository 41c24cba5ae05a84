import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { JourneyAnswer } from '../../../../protocol/journey.ts';
import { literals } from '../../../../protocol/markup.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import type { Visited } from './requestStore.ts';
import { CertificateWarning } from './Security.tsx';

/** A body up to this length is shown like a heading. */
const SHORT_MAX = 40;

/** Returns the heading and the text of a page. Its markup is never inserted. */
function wordsOf(body: string): { readonly title: string; readonly text: string } {
  if (!/<(?:html|body|h1)\b/i.test(body)) return { title: '', text: body.trim() };
  const tags = /<(\/?[a-z!][^<>]*)>/gi;
  const visible = body.replace(/<(head|style|script)\b[\s\S]*?<\/\1>/gi, '');
  const plain = (html: string): string => html.replace(tags, ' ').replace(/\s+/g, ' ').trim();
  const [heading = ''] = /<h1\b[\s\S]*?<\/h1>/i.exec(visible) ?? [];
  return { title: plain(heading), text: plain(visible.replace(heading, '')) };
}

function Answer({ answer }: { answer: JourneyAnswer }) {
  const { t } = useTranslation('request');
  const { title, text } = wordsOf(answer.body);
  const size = text.length <= SHORT_MAX ? 'big' : '';
  return (
    <article data-id="visit/page">
      {title && <h3>{title}</h3>}
      {text && <p className={title ? undefined : `mono ${size}`}>{text}</p>}
      {!title && !text && <p className="dim">{t('page.empty')}</p>}
    </article>
  );
}

/** The answer as text, or why there is none. */
export function BrowserPage({ visited }: { readonly visited: Visited }) {
  const { t } = useTranslation('request');
  if ('journey' in visited && visited.journey.answer)
    return <Answer answer={visited.journey.answer} />;
  const isSent = 'journey' in visited;
  if (isSent && visited.journey.tls?.result === 'refused')
    return <CertificateWarning {...visited} />;
  const outcome = isSent ? visited.journey.outcome : visited.problem;
  const why = isSent && outcome === 'tls' ? visited.journey.tls!.result : outcome;
  const host = isSent ? visited.journey.host : visited.host;
  return (
    <article data-id="visit/error" role={isSent ? undefined : 'alert'}>
      <h3>{t(computedKey(`request:failure.${why}`))}</h3>
      <p>
        <RichText text={t(computedKey(`request:failure.${why}.why`), literals({ host }))} />
      </p>
    </article>
  );
}
