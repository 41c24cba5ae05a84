import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import { literals } from '../../../../protocol/markup.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { CutNote } from './CutNote.tsx';
import { PageBlocks } from './PageBlocks.tsx';
import { readPage } from './readPage.ts';
import type { Result, Visited } from './requestStore.ts';
import { resultOf } from './requestStore.ts';
import { CertificateWarning } from './Security.tsx';

/** A body up to this length is shown like a heading. */
const SHORT_MAX = 40;

function Answer({ answer, address }: { answer: Result['answer']; address: string }) {
  const { t } = useTranslation('request');
  const { body = '', isCut } = answer ?? {};
  const blocks = readPage(body)?.blocks;
  const text = body.trim();
  return (
    // A form keeps what was typed for as long as its page stays the same.
    <article key={address + body} data-id="visit/page">
      {blocks && <PageBlocks blocks={blocks} address={address} />}
      {!blocks && text && <p className={text.length <= SHORT_MAX ? 'mono big' : 'mono'}>{text}</p>}
      {(blocks ?? text).length === 0 && <p className="dim">{t('page.empty')}</p>}
      {isCut && <CutNote />}
    </article>
  );
}

/** The page of a response, or why there is none. */
export function BrowserPage({ visited }: { readonly visited: Visited }) {
  const { t } = useTranslation('request');
  const answer = resultOf(visited)?.answer;
  if ('forwarded' in visited || (answer && 'journey' in visited))
    return <Answer answer={answer} address={visited.address} />;
  const isSent = 'journey' in visited;
  if (isSent && visited.journey.tls?.result === 'refused')
    return <CertificateWarning {...visited} />;
  const outcome = isSent ? visited.journey.outcome : visited.problem;
  const why = isSent && outcome === 'tls' ? visited.journey.tls!.result : outcome;
  const { host, port = 0 } = isSent ? { host: visited.journey.host } : visited;
  return (
    <article data-id="visit/error" role={isSent ? undefined : 'alert'}>
      <h3>{t(computedKey(`request:failure.${why}`))}</h3>
      <p>
        <RichText
          text={t(
            computedKey(`request:failure.${why}.why`),
            literals({ host, port: String(port) }),
          )}
        />
      </p>
    </article>
  );
}
