import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { AppliedObject } from '../../../../clients/kubectl/apply/applyText.ts';
import { kindAndName, parseKey } from '../../../../protocol/keys.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { late } from '../../../base/kit/late.tsx';
import { Verbatim } from '../../../base/kit/Verbatim.tsx';
import { handedIn } from '../../../base/session/handedIn.ts';
import { openWhy } from '../../../base/stores/whyStore.ts';
import { ownWarning } from '../apply/ownWarning.ts';
import { setChangesOpen, useChangesOpen } from './changesOpen.ts';
import { isWritten } from '../apply/outcomeOf.ts';
import { diffOf, podOf } from './diffOf.ts';
import { useDraftDetails } from './draftDetails.ts';
import { AHEAD_SECONDS } from './runDraft.ts';

const ChangedCells = late(() => handedIn().loadChangedCells());

const SIGNS = { same: ' ', added: '+', removed: '−', folded: '⋯' } as const;

/** A manifest may hold a megabyte. */
const LINES_MAX = 2000;
const NAMED_MAX = 5;

function Diff({ applied }: { applied: AppliedObject }) {
  const { t } = useTranslation('draft');
  const lines = diffOf(applied);
  const pod = podOf(applied.after);
  const name = parseKey(applied.key).fullName;
  return (
    <>
      {pod && (
        <Button look="link" data-id="button/where" onClick={() => openWhy({ pod }, name)}>
          {t('where')}
        </Button>
      )}
      <Verbatim className="code-block">
        {lines.slice(0, LINES_MAX).map(({ kind, text }, index) => (
          <div key={index} className={kind}>
            {SIGNS[kind]} {kind === 'folded' ? t('folded', { count: Number(text) }) : text}
          </div>
        ))}
        {lines.length > LINES_MAX && t('moreLines', { count: lines.length - LINES_MAX })}
      </Verbatim>
    </>
  );
}

function Change({ applied, isAlone }: { applied: AppliedObject; isAlone: boolean }) {
  const { t } = useTranslation('draft');
  const { t: editorText } = useTranslation('editor');
  const { key, verb, warnings } = applied;
  const [isOpen, setOpen] = useState(isAlone && verb === 'configured');
  return (
    <li className="diff">
      <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          <b>{kindAndName(key)}</b> {t(verb === 'created' ? 'wouldBeCreated' : 'wouldChange')}
        </summary>
        {isOpen && <Diff applied={applied} />}
      </details>
      {warnings.map((message) => (
        <p key={message} className="warning-note">
          {ownWarning(message, editorText) ?? `Warning: ${message}`}
        </p>
      ))}
    </li>
  );
}

function close(): void {
  setChangesOpen(false);
  document.querySelector<HTMLElement>('[data-id="button/changes"]')?.focus();
}

/** Lists on request what the diagram cannot show of a draft: every field, warnings, preemption and reachability. */
export function Changes() {
  const { t } = useTranslation('draft');
  const run = useDraftDetails((details) => details?.run);
  if (!useChangesOpen() || !run) return null;
  const changed = run.applied.filter(isWritten);
  const preempted = run.result.effects?.deleted.filter(({ why }) => why === 'preempted') ?? [];
  const names = preempted.slice(0, NAMED_MAX).map(({ key }) => parseKey(key).name);
  return (
    <section className="draft-changes" aria-label={t('changes')} data-id="editor/changes">
      <CloseButton size="small" label={t('changes.close')} aria-expanded onClick={close} />
      <b>{t('changes')}</b>
      {run.reach.map((each) => (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls
        <div key={each.namespace} className="draft-reach" tabIndex={0}>
          <ChangedCells {...each} />
        </div>
      ))}
      {names.length > 0 && (
        <p className="warning-note">
          {t('preempted', { count: preempted.length, names: names.join(', ') })}
        </p>
      )}
      <ul>
        {changed.map((applied, index) => (
          <Change
            key={`${index} ${applied.key}`}
            applied={applied}
            isAlone={changed.length === 1}
          />
        ))}
      </ul>
      <p className="dim">{t('changes.about', { seconds: AHEAD_SECONDS })}</p>
    </section>
  );
}
