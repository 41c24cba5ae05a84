import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { FileRead } from '../../../engine/api/ClusterCommand.ts';
import { Button } from '../../base/kit/Button.tsx';
import { FileChoice } from './FileChoice.tsx';
import type { ListedFile } from './listFiles.ts';
import type { Choosing } from './useChoice.ts';

/** The most file names in one sentence. */
const NAMES_MAX = 4;

const BUILD_COMMAND = /\b(docker|podman)( image| buildx)? build\b/;

interface Props extends Choosing {
  readonly of: 'cluster' | 'lecture' | 'experiment' | 'material';
  /** Returns whether a file is still shared when the history is left out. */
  readonly remains: (name: string) => boolean;
}

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

function Readers({ reads }: { reads: readonly FileRead[] }) {
  const { t } = useTranslation('fileChoice');
  const rows = [...new Set(reads.map(({ by }) => by))].map((line) => {
    const all = reads.filter(({ by }) => by === line).map(({ name }) => name);
    const names = all.slice(0, NAMES_MAX).join(', ') + (all.length > NAMES_MAX ? ', …' : '');
    return (
      <li key={line ?? ''}>
        {line === undefined ? t('conflict.command') : <code>{line}</code>}{' '}
        {t('conflict.read', { names })}
      </li>
    );
  });
  return <ul>{rows}</ul>;
}

function Conflict({ of, choice, tick, answer }: Omit<Props, 'remains'>) {
  const { t } = useTranslation('fileChoice');
  const names = choice.conflicts.map(({ name }) => name);
  const count = names.length;
  // A lesson or a handwritten lecture has files, but no history.
  const isMaterial = of === 'material' && count > 0;
  const reads = choice.conflicts.filter(({ by }) => !isMaterial || by !== undefined);
  // Deleting a harmless file is no reason to suggest sharing an empty cluster.
  const isHarmless = (file: ListedFile): boolean => file.isGone && !file.isPrivate;
  const suggestsAll =
    count > 0 && choice.files.every((file) => !names.includes(file.name) || isHarmless(file));
  const isFromBuilds =
    count > 0 && choice.conflicts.every(({ by }) => BUILD_COMMAND.test(by ?? ''));
  return (
    <>
      <p role="alert">
        {count > 0 ? t(isMaterial ? 'needed' : 'conflict', { count }) : t('unknown')}
      </p>
      {reads.length > 0 && <Readers reads={reads} />}
      <p>{choice.canOmit ? t(`without.${of}`) : t('conflict.required')}</p>
      {isFromBuilds && <p>{t('conflict.build', { count })}</p>}
      <div>
        {choice.canOmit && (
          <Button
            look={suggestsAll ? undefined : 'primary'}
            data-id="share/without-history"
            onClick={() => answer('without')}
          >
            {isMaterial ? t('leaveOut', { count }) : t('without')}
          </Button>
        )}
        <Button
          look={suggestsAll ? 'primary' : undefined}
          data-id="share/include"
          onClick={() => (count > 0 ? tick(names, true) : answer('anyway'))}
        >
          {count > 0 ? t('include', { count }) : t('anyway')}
        </Button>
      </div>
    </>
  );
}

/** Lists the files of a share, and asks what to do if its history carries one that is excluded. */
export function SharedContents({ of, remains, ...choosing }: Props) {
  const { t } = useTranslation('fileChoice');
  const { choice, tick, answer } = choosing;
  const { excluded, history, unknown } = choice;
  const files = choice.files.filter(({ name }) => history !== 'omitted' || remains(name));
  const box = useRef<HTMLDivElement>(null);
  return (
    // The buttons disappear when they are clicked, so the focus needs a place to stay.
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-static-element-interactions
    <div
      className="share-contents"
      ref={box}
      tabIndex={-1}
      onClick={({ target }) => target instanceof HTMLButtonElement && box.current?.focus()}
    >
      <FileChoice files={files} excluded={excluded} onTick={tick} />
      {history === 'undecided' && (
        <div className="share-conflict warning-note" data-id="share/conflict" ref={reveal}>
          <Conflict {...choosing} of={of} />
        </div>
      )}
      {history === 'omitted' && (
        <output className="warning-note">
          {t(`omitted.${of}`)}{' '}
          <Button look="link" onClick={() => answer(undefined)}>
            {t('omitted.undo')}
          </Button>
        </output>
      )}
      {history === 'included' && unknown !== 'none' && (
        <p className="warning-note">{t('unknown')}</p>
      )}
    </div>
  );
}
