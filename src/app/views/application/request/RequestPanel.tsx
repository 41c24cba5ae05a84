import { CircleX } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Journey, Loser } from '../../../../protocol/journey.ts';
import { literals } from '../../../../protocol/markup.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { Mark } from '../../../base/kit/Mark.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { player } from './JourneyPlayer.ts';
import { isUnderWay, useRequest } from './requestStore.ts';
import { endingOf, markOf } from './results.ts';
import { titleOf } from './stopBeats.ts';
import { openFocus } from '../focus/openFocus.ts';
import './request.css';

/** Returns what a request is listed as: the browser's path, or the address that a Pod called. */
function targetOf({ client, host, path }: Journey): string {
  return client === '' && path !== '' ? path : host + (path === '/' ? '' : path);
}

function useEnding(journey: Journey) {
  const problems = useProblems();
  return useApplication(({ facts }) => endingOf(journey, problems, facts?.namespaces));
}

/** Why the other listeners or rules did not take a request. */
function LoserList({ losers }: { losers: readonly Loser[] }) {
  const { t } = useTranslation('request');
  return (
    <div className="request-losers fine-print">
      {losers.map(({ at, why, params }) => (
        <p key={at}>
          {t('rule' in params ? 'title.route' : 'loser.listener', params)}:{' '}
          {t(computedKey(`request:lost.${why}`), params)}
        </p>
      ))}
    </div>
  );
}

function Stops({ journey }: { journey: Journey }) {
  const { t } = useTranslation('request');
  const current = useRequest((s) => s.stop);
  const ending = useEnding(journey);
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    // On a phone the side has no box, and the page follows the dot instead.
    if (list.current?.closest('.application-tools, .application-side')?.clientHeight)
      list.current.children[current]?.scrollIntoView({ block: 'nearest' });
  }, [current]);
  const sender = journey.client ? `${journey.client} →` : journey.method;
  return (
    <section className="request-stops fine-print" aria-label={t('stops')}>
      <header className="flex-spread">
        <h3 className="mono cut subheading" title={`${sender} ${journey.host}${journey.path}`}>
          {sender} {targetOf(journey)}
        </h3>
        <CloseButton look="disc" label={t('clear')} onClick={() => player.clear()} />
      </header>
      <ol ref={list}>
        {[...journey.stops.entries()].map(([i, stop]) => (
          <li key={i} className={i > current ? 'later' : i === current ? 'now' : undefined}>
            <Button
              look="row"
              data-id={`stop/${i + 1}`}
              aria-current={i === current ? 'step' : undefined}
              onClick={() => {
                player.goTo(i);
                openFocus(stop.at);
              }}
            >
              <i className={`centring request-number ${stop.last && i <= current ? ending : ''}`}>
                {i + 1}
              </i>
              <b>{t(titleOf(stop), stop.params)}</b>
              <span>
                {i <= current && <RichText text={t(`short.${stop.code}`, literals(stop.params))} />}
              </span>
            </Button>
            {i === current && stop.losers?.[0] && <LoserList losers={stop.losers} />}
          </li>
        ))}
      </ol>
    </section>
  );
}

function Tried({ journey, isHidden }: { journey: Journey; isHidden: boolean }) {
  const { t } = useTranslation('request');
  const { client, answer, outcome } = journey;
  const isDenied = useEnding(journey) === 'denied' && !isHidden && !answer;
  const isPast = useRequest((s) => journey.root < s.changed);
  const from = client ? t('from', { client }) : t('from.browser');
  const by = answer?.by && !isHidden ? t('answeredBy', { name: answer.by }) : '';
  return (
    <li className={isPast ? 'result-row request-past' : 'result-row'}>
      {isDenied ? (
        <CircleX size={16} strokeWidth={1.75} aria-hidden />
      ) : (
        <Mark name={markOf(journey)} />
      )}
      <code className="cut" title={journey.host + journey.path}>
        {targetOf(journey)}
      </code>
      <b>{answer?.status}</b>
      <p>
        {answer
          ? (client === '' && by) || from
          : `${from}: ${t(computedKey(`request:result.${outcome}`))}`}
      </p>
      {isPast && <p>{t('past')}</p>}
    </li>
  );
}

/** The stops of the request that is drawn, and the results of the last ones. */
export function RequestPanel() {
  const { t } = useTranslation('request');
  const isHidden = !useCan('seeCauses');
  const journey = useRequest((s) => s.journey);
  const tried = useRequest((s) => s.tried);
  const isListed = useRequest((s) => s.tried.length > 0 && !isUnderWay(s));
  const title = t(isHidden ? 'tried' : 'last');
  return (
    <>
      {journey && !isHidden && <Stops journey={journey} />}
      {isListed && (
        <section className="request-tried fine-print" data-id="browser/requests" aria-label={title}>
          <h3 className="subheading">{title}</h3>
          <ul>
            {tried.map((j) => (
              <Tried key={j.root} journey={j} isHidden={isHidden} />
            ))}
          </ul>
        </section>
      )}
    </>
  );
}
