import { ChevronDown, History } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../protocol/keys.ts';
import { literals } from '../../../protocol/markup.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Mark } from '../../base/kit/Mark.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import { readEvents, useCluster } from '../../base/stores/clusterStore.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import { selectWhenThere } from '../../base/stores/selectWhenThere.ts';
import { useCalm } from '../../base/stores/useCalm.ts';
import { spanText, useSecond } from './contact.ts';
import type { TimedEvent } from './newestEvents.ts';
import { captionEvent, newestEvents, sentenceKey } from './newestEvents.ts';

const LISTED_MAX = 200;

function useEvents(): readonly TimedEvent[] {
  const all = useCalm(readEvents);
  return useMemo(() => newestEvents(all.rows.values()), [all]);
}

function Sentence({ event }: { event: TimedEvent }) {
  const { t } = useTranslation('real');
  const { kind, name } = parseKey(event.about);
  return <RichText text={t(sentenceKey(event), literals({ kind, name, reason: event.reason }))} />;
}

function Summary() {
  const { t } = useTranslation('real');
  const pods = useCluster((s) => s.pods);
  const own = [...pods.values()].filter((p) => !isSystem(p.namespace) && p.class !== 'finished');
  const ready = own.filter((p) => p.class === 'good').length;
  return (
    <RichText text={t(own.length > 0 ? 'summary' : 'summary.none', { ready, all: own.length })} />
  );
}

/** The newest Event as a sentence with its own words, or else the state of the Pods. */
export function EventCaption() {
  const { t } = useTranslation('real');
  const second = useSecond();
  const event = captionEvent(useEvents(), second);
  return (
    <>
      {event?.type === 'Warning' && <Mark name="n-pressure" size={18} />}
      <output className="grow" aria-live="polite" data-id="caption">
        {event ? <Sentence event={event} /> : <Summary />}{' '}
        {event && <span className="real-message dim">{event.message}</span>}
      </output>
      {event && (
        <Button look="link" onClick={() => selectWhenThere(event.about)}>
          Event <code>{event.reason}</code> ·{' '}
          {t('ago', { age: spanText(second - event.second, t) })}
        </Button>
      )}
    </>
  );
}

function EventList() {
  const { t } = useTranslation('real');
  const second = useSecond();
  const events = useEvents().slice(0, LISTED_MAX);
  if (events.length === 0) return <p className="dim real-events">{t('history.none')}</p>;
  return (
    <ol className="real-events">
      {events.map((event) => (
        <li key={event.key} data-type={event.type}>
          <Button className="spaced" look="row" onClick={() => selectWhenThere(event.about)}>
            <span className="dim">{t('ago', { age: spanText(second - event.second, t) })}</span>
            <code className="cut">{event.reason}</code>
            <span>
              <Sentence event={event} /> <span className="real-message dim">{event.message}</span>
            </span>
            {event.count > 1 && <span className="dim">×{event.count}</span>}
          </Button>
        </li>
      ))}
    </ol>
  );
}

/** The cluster's Events, the newest first, in a dock that unfolds. */
export function EventHistory() {
  const { t } = useTranslation('real');
  const [isOpen, setOpen] = useState(false);
  return (
    <section className="real-history" aria-label={t('history')}>
      <Button look="bare" icon={History} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {t('history')}
        {isOpen && <ChevronDown size={14} aria-hidden />}
      </Button>
      {isOpen && <EventList />}
    </section>
  );
}
