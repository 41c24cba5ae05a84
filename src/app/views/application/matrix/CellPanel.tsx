import { ArrowRight } from 'lucide-react';
import type { ReactNode, Ref } from 'react';
import { useTranslation } from 'react-i18next';
import type { ReachCase, ReachGate, ReachParty } from '../../../../protocol/reach.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { GatePicture } from './GatePicture.tsx';
import { PartyName } from './PartyName.tsx';
import { PassageIcon } from './PassageIcon.tsx';
import { caseText, partyName, portsText, reasonText } from './wording.ts';
import { Controls } from '../../../base/draw/Controls.tsx';

/** The lines of a policy that a question is answered by. */
export interface LinesProps {
  readonly lines: NonNullable<ReachGate['lines']>;
  /** They decide the whole case. */
  readonly decides: boolean;
  readonly drops: boolean;
}

interface QuestionProps extends Pick<Props, 'renderLines'> {
  readonly shown: ReachCase;
  readonly direction: 'egress' | 'ingress';
  readonly party: ReachParty;
}

function Question({ shown, direction, party, renderLines }: QuestionProps) {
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
      {gate.lines &&
        renderLines({ lines: gate.lines, decides: deciding === direction, drops: isDropped })}
    </>
  );
}

/** Returns the chosen case, or else the one that most needs an explanation. */
export function shownCase(cases: readonly ReachCase[], chosen = -1): ReachCase | undefined {
  return cases[chosen] ?? cases.find((c) => c.passage === 'dropped') ?? cases[0];
}

interface Props {
  readonly from: ReachParty;
  readonly to: ReachParty;
  readonly cases: readonly ReachCase[];
  readonly shown: ReachCase | undefined;
  readonly renderLines: (props: LinesProps) => ReactNode;
  readonly ref?: Ref<HTMLElement>;
  readonly onChoose?: (index: number) => void;
  readonly onClose?: () => void;
  readonly children?: ReactNode;
}

/** Explains a cell: how far its connections get, and which lines decide that. */
export function CellPanel(props: Props) {
  const { t } = useTranslation('reach');
  const { from, to, cases, shown, renderLines, ref, onChoose, onClose, children } = props;
  const names = { from: partyName(t, from), to: partyName(t, to) };
  const faceOf = (each: ReachCase) => (
    <>
      <PassageIcon passage={each.passage} />
      {caseText(t, each, cases)}
      <span className="sr">{t(`passage.${each.passage}`)}</span>
    </>
  );
  return (
    <section
      ref={ref}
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
        {onClose && (
          <Controls>
            <CloseButton onClick={onClose} />
          </Controls>
        )}
      </header>
      {cases.length > 1 && (
        <fieldset className="reach-cases flex-wrap" aria-label={t('case.choose')}>
          <Controls instead={shown && <span className="btn btn-multiline">{faceOf(shown)}</span>}>
            {[...cases.entries()].map(([i, each]) => (
              <Button
                key={i}
                size="multiline"
                aria-pressed={each === shown}
                onClick={() => onChoose?.(i)}
              >
                {faceOf(each)}
              </Button>
            ))}
          </Controls>
        </fieldset>
      )}
      {shown && (
        <>
          <GatePicture from={from} to={to} shown={shown} />
          <Question shown={shown} direction="egress" party={from} renderLines={renderLines} />
          <Question shown={shown} direction="ingress" party={to} renderLines={renderLines} />
          {children}
        </>
      )}
    </section>
  );
}
