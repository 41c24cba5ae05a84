import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useCausesHidden } from '../../../base/stores/lessonStore.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { late } from '../../../base/kit/late.tsx';
import { handedIn } from '../../../base/session/handedIn.ts';
import { DocumentPreview } from './DocumentPreview.tsx';
import type { LookAhead } from './lookAhead.ts';
import { AHEAD_S, lookAhead, NOTHING_YET } from './lookAhead.ts';
import './preview.css';
import type { ObjectOutlook } from './outcomeOf.ts';
import { outcomeOf } from './outcomeOf.ts';
import { Progress } from './Progress.tsx';
import { Summary } from './Summary.tsx';

const ChangedCells = late(() => handedIn().loadChangedCells());

/** Document counts up to which all are expanded, and from which a filter is offered. */
const OPEN_MAX = 2;
const FILTER_MIN = 6;

/** Runs the preview while the dialog is open. */
function useLookAhead(text: string): { readonly seen: LookAhead; stop(): void } {
  const [seen, setSeen] = useState(NOTHING_YET);
  const running = useRef<AbortController>(undefined);
  useEffect(() => {
    const mine = (running.current = new AbortController());
    let open = true;
    void lookAhead(text, (p) => open && setSeen(p), mine.signal);
    return () => {
      open = false;
      mine.abort();
    };
  }, [text]);
  return { seen, stop: () => running.current?.abort() };
}

function Reach({ seen }: { seen: LookAhead }) {
  if (useCausesHidden() || seen.reach.length === 0) return null;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls
    <div className="preview-reach spaced" tabIndex={0}>
      {seen.reach.map((each) => (
        <ChangedCells key={each.namespace} {...each} />
      ))}
    </div>
  );
}

interface Props {
  readonly text: string;
  readonly onApply: () => void;
  readonly onClose: () => void;
}

/** Renders the changes and outcome of an Apply, tried on a copy of the cluster. */
export function Preview({ text, onApply, onClose }: Props) {
  const { t } = useTranslation('preview');
  const { seen, stop } = useLookAhead(text);
  const [only, setOnly] = useState(false);
  const { diffs, outlook, phase } = seen;
  const byKey = new Map<string, ObjectOutlook>(outlook?.objects.map((o) => [o.key, o]));
  const rows = diffs.map((diff) => {
    const ahead = byKey.get(diff.name);
    const outcome = ahead && outcomeOf(ahead);
    const look = diff.kind === 'failed' || outcome?.tone === 'bad';
    return { diff, ahead, outcome, look };
  });
  const troubled = rows.filter((r) => r.look).length;
  const apply = (): void => {
    onClose();
    onApply();
  };
  return (
    <Dialog
      className="preview"
      title={t('title')}
      about={t('about', { seconds: AHEAD_S })}
      onClose={onClose}
    >
      <Progress seen={seen} onStop={stop} />
      <Summary seen={seen} />
      <Reach seen={seen} />
      {troubled > 0 && rows.length >= FILTER_MIN && (
        <label className="flex-row">
          <input type="checkbox" checked={only} onChange={() => setOnly(!only)} />
          {t('only', { count: troubled })}
        </label>
      )}
      <ul className="preview-body" aria-label={t('documents')}>
        {rows.map(
          (r, i) =>
            (r.look || !only) && (
              <DocumentPreview
                key={i}
                {...r}
                open={phase !== 'applying' && diffs.length <= OPEN_MAX}
                onClose={onClose}
              />
            ),
        )}
      </ul>
      {diffs.length === 0 && phase === 'done' && <p className="dim">{t('empty')}</p>}
      <footer>
        <Button onClick={onClose}>{t('close')}</Button>
        <Button look="primary" data-id="button/apply-previewed" onClick={apply}>
          {t('apply')}
        </Button>
      </footer>
    </Dialog>
  );
}
