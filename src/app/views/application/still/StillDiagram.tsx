import { Globe } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Journey } from '../../../../protocol/journey.ts';
import type { LoadAnswer } from '../../../../protocol/load.ts';
import type { Rollout } from '../../../../protocol/rollout.ts';
import { Loading } from '../../../base/kit/Loading.tsx';
import { pin, pinFields } from '../../../base/kit/pinnable.ts';
import { computedKey } from '../../../base/kit/translate.ts';
import { useTypeScale } from '../../../base/kit/typeScale.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { StillDrawing } from './StillDrawing.tsx';
import { stillsOf } from './stillsOf.ts';
import { useDiagram } from '../diagram/diagramStore.ts';
import { namespaceInKey } from '../diagram/layout/keys.ts';
import { useLoad } from '../load/loadStore.ts';
import { useRequest } from '../request/requestStore.ts';
import { isGood } from '../request/results.ts';
import { useRollouts } from '../rollout/rolloutStore.ts';
import { isHidden, isOmitted } from './hiddenCallouts.ts';
import { Pinned } from '../../../base/picture/Pinned.tsx';
import type { ViewProps } from '../../../base/picture/ViewProps.ts';
import '../application.css';
import type { ReactNode } from 'react';
import {
  applicationQuestion,
  neededKeys,
  rolloutsQuestion,
  shownNamespace,
  subjectKeys,
} from './applicationQuestions.ts';
import { connectedKeys, focusedApplication } from './focusedApplication.ts';
import { withMatchingLabels } from './withMatchingLabels.ts';
import { flowsOf, sharesOf } from '../load/flows.ts';

const STACKED_BELOW = 700;
/** The diagram's usual scale on a wide slide. */
const HALL_SCALE = 1.3;
const NO_ROLLOUTS: readonly Rollout[] = [];

/** Takes the place of the page's browser: what was requested, and at the last stop the result. */
function RequestLine({ journey }: { journey: Journey }) {
  const { t } = useTranslation('request');
  const { client, method, host, path, answer, outcome, stops } = journey;
  const hasEnded = useRequest((s) => s.stop === stops.length - 1);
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

/** The diagram with its request. It must be inside `PinnedApplication`. */
export function StillDiagram({ step, slide }: ViewProps & { readonly fills?: boolean }) {
  const application = useApplication((s) => s.facts!);
  const problems = useProblems();
  const stills = useMemo(() => {
    const states = [{ application, problems, journey: slide.journey }];
    return stillsOf(step, { states, of: 'moments' }, shownNamespace(step, slide));
  }, [step, slide, application, problems]);
  return (
    <>
      {slide.journey && <RequestLine journey={slide.journey} />}
      <StillDrawing stills={stills} shown={0} />
    </>
  );
}

interface Shown {
  readonly step: ViewProps['step'];
  readonly journey: Journey | undefined;
  readonly namespace: string;
  readonly all: NonNullable<ViewProps['slide']['service']>;
  readonly problems: ReturnType<typeof useProblems.getState> | 'unexamined';
  readonly rollouts: readonly Rollout[];
  readonly isStacked: boolean;
  readonly load: LoadAnswer | undefined;
}

function pinsOf({ step, journey, namespace, all, problems, rollouts, isStacked, load }: Shown) {
  const needed = neededKeys(step, journey);
  const named = new Set([namespace, ...needed.map(namespaceInKey)]);
  const namespaces = all.namespaces.filter((one) => named.has(one.name) || !one.system);
  const stop = Math.min(step.stop ?? 1, journey?.stops.length ?? 1) - 1;
  const found = problems === 'unexamined' || step.view === 'service' ? [] : problems;
  const kept = connectedKeys(all, step.focus ? needed : []);
  const shown = found.filter(
    (problem) => !isHidden(problem, step.hide) && !isOmitted(problem, kept),
  );
  const flows = load ? flowsOf(load, all) : [];
  return [
    pinFields(useApplication, {
      facts: withMatchingLabels({ ...all, namespaces }, subjectKeys(step)),
      needed,
      unfolded: { [namespace]: true },
    }),
    pinFields(useRequest, { journey, stop }),
    pinFields(useDiagram),
    pinFields(useLoad, { flows, shares: sharesOf(flows) }),
    // A problem's callout takes the place of the bar.
    pinFields(useRollouts, {
      all: rollouts.filter(({ key }) => !shown.some(({ at }) => at === key)),
    }),
    pin(useProblems, shown),
    pin(useTypeScale, isStacked ? 1 : HALL_SCALE),
  ];
}

/** Returns the rollouts of the workloads that have Pods of an old version; undefined while they load. */
function useRolloutsAt(all: Shown['all'] | undefined, at: number): readonly Rollout[] | undefined {
  const question = rolloutsQuestion(all);
  const { value } = useAsked(question, at);
  return question ? value : NO_ROLLOUTS;
}

/** Gives its children the application as it is at the moment of a slide. */
export function PinnedApplication({
  step,
  slide,
  box,
  children,
}: ViewProps & { readonly children: ReactNode }) {
  const { t } = useTranslation('diagram');
  const { journey, service, at } = slide;
  const namespace = shownNamespace(step, slide);
  const whole = useAsked(applicationQuestion(step, slide), at).value?.facts ?? service;
  const focused = useMemo(
    () => whole && step.focus && focusedApplication(whole, neededKeys(step, journey)),
    [whole, step, journey],
  );
  const all = focused?.facts ?? whole;
  const omitted = focused?.omitted.map(({ name }) => name).join(', ');
  const { value: load, asking } = useAsked({ ask: 'load' }, at);
  const problems = useAsked({ ask: 'followedProblems' }, at).value;
  const rollouts = useRolloutsAt(all, at);
  const isStacked = box.width < STACKED_BELOW;
  const pins = useMemo(
    () =>
      all &&
      problems &&
      rollouts &&
      pinsOf({ step, journey, namespace, all, problems, rollouts, isStacked, load }),
    [step, journey, namespace, all, problems, rollouts, isStacked, load],
  );
  if (!pins || asking) return <Loading />;
  return (
    <Pinned pins={pins}>
      {children}
      {omitted && <p className="slide-omitted cut">{t('notShown', { names: omitted })}</p>}
    </Pinned>
  );
}
