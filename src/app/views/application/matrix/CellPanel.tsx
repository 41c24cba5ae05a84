import { ArrowRight } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ReachCase, ReachParty } from '../../../../protocol/reach.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { director } from '../../../base/stores/Director.ts';
import { CellActions } from './CellActions.tsx';
import { GatePicture } from './GatePicture.tsx';
import { PartyName } from './PartyName.tsx';
import { PassageIcon } from './PassageIcon.tsx';
import { PolicyLines } from './PolicyLines.tsx';
import { useFollowed } from './useFollowed.ts';
import { captionText, caseText, partyName, portsText, reasonText } from './wording.ts';
import { useIsPinned } from '../../../base/kit/pinnable.ts';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';

interface QuestionProps {
  readonly shown: ReachCase;
  readonly direction: 'egress' | 'ingress';
  readonly party: ReachParty;
}

function Question({ shown, direction, party }: QuestionProps) {
  const { t } = useTranslation('reach');
  const gate = shown[direction];
  const name = partyName(t, party);
  const isDropped = gate.passage === 'dropped';
  const outside = direction === 'egress' ? 'fromOutside' : 'outside';
  const deciding =
    shown.egress.passage === 'dropped' || !shown.ingress.lines ? 'egress' : 'ingress';
  return (
    <>
      <div className="reach-question">
        <PassageIcon passage={isDropped ? 'dropped' : 'allowed'} />
        <b>
          {t(`question.${party.role === 'outside' ? outside : direction}`, { name })}{' '}
          {t(isDropped ? 'question.no' : 'question.yes')}
        </b>
        <p>
          <RichText text={reasonText(t, gate, direction, name)} />
        </p>
      </div>
      {gate.lines && (
        <PolicyLines lines={gate.lines} decides={deciding === direction} drops={isDropped} />
      )}
    </>
  );
}

/** Shows a sentence in the caption, which also announces it, while the panel is open. */
function useCaption(text: string | undefined): void {
  useEffect(() => {
    if (text === undefined) return undefined;
    return director.captions.claimNote('cell', { text });
  }, [text]);
}

interface Props {
  readonly namespace: string;
  readonly from: ReachParty;
  readonly to: ReachParty;
  readonly onClose?: () => void;
}

/** Explains a cell: how far its connections get, and which lines decide that. */
export function CellPanel({ namespace, from, to, onClose }: Props) {
  const { t } = useTranslation('reach');
  const cases = useFollowed({ ask: 'reachCases', namespace, from: from.key, to: to.key }) ?? [];
  const [clicked, choose] = useState<number>();
  const chosen = useShownChoice('case', clicked);
  const shown = cases[chosen ?? -1] ?? cases.find((c) => c.passage === 'dropped') ?? cases[0];
  const names = { from: partyName(t, from), to: partyName(t, to) };
  useCaption(!useIsPinned() && cases.length > 0 ? captionText(t, cases, names) : undefined);
  const panel = useRef<HTMLElement>(null);
  const isFilled = shown !== undefined;
  useEffect(() => {
    if (isFilled) panel.current?.scrollIntoView({ block: 'nearest' });
  }, [isFilled]);
  return (
    <section
      ref={panel}
      tabIndex={-1}
      className="reach-panel floating"
      aria-label={t('panel', names)}
    >
      <header>
        <h2 className="flex-wrap grow">
          <PartyName party={from} />
          <ArrowRight size={16} className="ic" aria-hidden />
          <PartyName party={to} />
          {cases.length === 1 && to.ports.length > 0 && <code>{portsText(t, to.ports)}</code>}
        </h2>
        {onClose && <CloseButton onClick={onClose} />}
      </header>
      {cases.length > 1 && (
        <fieldset className="reach-cases flex-wrap" aria-label={t('case.choose')}>
          {[...cases.entries()].map(([i, each]) => (
            <Button
              key={i}
              size="multiline"
              aria-pressed={each === shown}
              onClick={() => choose(i)}
            >
              <PassageIcon passage={each.passage} />
              {caseText(t, each, cases)}
              <span className="sr">{t(`passage.${each.passage}`)}</span>
            </Button>
          ))}
        </fieldset>
      )}
      {shown && (
        <>
          <GatePicture from={from} to={to} shown={shown} />
          <Question shown={shown} direction="egress" party={from} />
          <Question shown={shown} direction="ingress" party={to} />
          <CellActions
            from={from}
            to={to}
            shown={shown}
            onWrite={() => panel.current?.focus({ preventScroll: true })}
          />
        </>
      )}
    </section>
  );
}
