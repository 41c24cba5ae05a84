import { Globe } from 'lucide-react';
import { type PropsWithChildren, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Journey } from '../../../../protocol/journey.ts';
import type { LoadAnswer } from '../../../../protocol/load.ts';
import type { Rollout } from '../../../../protocol/rollout.ts';
import { pin, pinFields } from '../../../base/kit/pinnable.ts';
import { computedKey } from '../../../base/kit/translate.ts';
import { Pinned } from '../../../base/picture/Pinned.tsx';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { flowsOf, sharesOf } from '../load/flows.ts';
import { useLoad } from '../load/loadStore.ts';
import { useRequest } from '../request/requestStore.ts';
import { isGood } from '../request/results.ts';
import { useRollouts } from '../rollout/rolloutStore.ts';
import type { ApplicationFacts } from './ApplicationFacts.ts';
import { rolloutsQuestion } from './applicationQuestions.ts';
import type { Stills, StillState } from './layout/Stills.ts';
import { StillDrawing } from './StillDrawing.tsx';
import '../application.css';

/** Takes the place of the page's browser: what was requested, and at the last stop the result. */
function RequestLine({ journey }: { journey: Journey | undefined }) {
  const { t } = useTranslation('request');
  const hasEnded = useRequest((s) => s.stop + 1 === journey?.stops.length);
  // A compared state without a request keeps the line's room.
  if (!journey)
    return (
      <p className="slide-request flex-row" style={{ visibility: 'hidden' }}>
        <code>GET</code>
      </p>
    );
  const { client, method, host, path, answer, outcome } = journey;
  return (
    <p className="slide-request flex-row">
      {client || <Globe aria-hidden />}
      <code className="cut">
        {method} {host}
        {path}
      </code>
      {hasEnded && (
        <b data-good={isGood(journey)}>
          {answer
            ? `${answer.status} ${answer.reason}`
            : t(computedKey(`request:result.${outcome}`))}
        </b>
      )}
    </p>
  );
}

interface Props {
  readonly stills: Stills;
  /** The index of the state that is drawn. */
  readonly shown: number;
  readonly journey: Journey | undefined;
  /** This state or another has a request. */
  readonly hasRequest: boolean;
}

/** The diagram with its request. It must be inside `PinnedApplication`. */
export function StillDiagram({ stills, shown, journey, hasRequest }: Props) {
  return (
    <>
      {hasRequest && <RequestLine journey={journey} />}
      <StillDrawing {...{ stills, shown, hasRequest }} />
    </>
  );
}

interface PinnedProps {
  readonly facts: ApplicationFacts;
  readonly state: StillState;
  /** The number of the request's last stop that is drawn. */
  readonly stop: number | undefined;
}

function pinsOf(
  { facts, state, stop = 1 }: PinnedProps,
  load?: LoadAnswer,
  rollouts?: readonly Rollout[],
) {
  const { application, journey } = facts;
  const { findings } = state;
  const flows = load ? flowsOf(load, application) : [];
  return [
    pinFields(useApplication, { facts: state.facts }),
    pinFields(useRequest, { journey, stop: Math.min(stop, journey?.stops.length ?? 1) - 1 }),
    pinFields(useLoad, { flows, shares: sharesOf(flows) }),
    // A problem's callout takes the place of the bar.
    pinFields(useRollouts, {
      all: (rollouts ?? []).filter(({ key }) => !findings.some((problem) => problem.at === key)),
    }),
    pin(useProblems, findings),
  ];
}

/** Gives its children the application as it is at the moment of a picture. */
export function PinnedApplication({
  facts,
  state,
  stop,
  children,
}: PropsWithChildren<PinnedProps>) {
  const { application, at } = facts;
  const load = useAsked({ ask: 'load' }, at).value;
  const rollouts = useAsked(rolloutsQuestion(application), at).value;
  const pins = useMemo(
    () => pinsOf({ facts, state, stop }, load, rollouts),
    [facts, state, stop, load, rollouts],
  );
  return <Pinned pins={pins}>{children}</Pinned>;
}
