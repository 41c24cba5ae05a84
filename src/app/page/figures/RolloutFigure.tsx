import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Rollout } from '../../../protocol/rollout.ts';
import { RolloutPicture } from '../../views/application/rollout/picture/RolloutPicture.tsx';
import { session } from '../../base/session/session.ts';
import { director } from '../../base/stores/Director.ts';
import { Figure } from './Figure.tsx';
import { useFigureFacts } from './useFigureFacts.ts';
import { rewind, useTrials } from './useTrials.ts';

const LIMITS = [0, 1, 2];

interface Limits {
  readonly maxSurge: number;
  readonly maxUnavailable: number;
}

/** A rollout's limits with its start, µs, or the API server's reason to refuse them. */
interface Trial {
  readonly limits: Limits;
  readonly startedAt: number;
  readonly refusal: string | undefined;
}

const idOf = (l: Limits): string => `${l.maxSurge}/${l.maxUnavailable}`;

async function roll(limits: Limits): Promise<Trial> {
  await rewind();
  const startedAt = (await session.order({ ask: 'now' })) * 1000;
  const template = { spec: { containers: [{ name: 'web', image: 'nginx:1.28' }] } };
  const { code, body } = await session.call({
    method: 'PATCH',
    path: '/apis/apps/v1/namespaces/default/deployments/web',
    headers: { 'content-type': 'application/strategic-merge-patch+json' },
    body: { spec: { strategy: { rollingUpdate: limits }, template } },
    run: true,
  });
  director.play();
  const refusal = code < 400 ? undefined : (body as { message: string }).message;
  return { limits, startedAt, refusal };
}

async function read(): Promise<Rollout | undefined> {
  return (await session.order({ ask: 'rollouts', keys: ['Deployment/default/web'] }))[0];
}

interface PadProps {
  readonly chosen: Limits;
  readonly choose: (limits: Limits) => void;
  /** How long the finished rollouts took, by their limits. */
  readonly seconds: Readonly<Record<string, number>>;
}

function Pad({ chosen, choose, seconds }: PadProps) {
  const { t } = useTranslation('figures');
  return (
    <div className="rollout-pad centring" role="radiogroup" aria-label={t('rollout.limits')}>
      <code className="across">maxSurge</code>
      <code className="down">maxUnavailable</code>
      <span />
      {LIMITS.map((n) => (
        <span key={n}>{n}</span>
      ))}
      {LIMITS.flatMap((maxUnavailable) => [
        <span key={maxUnavailable}>{maxUnavailable}</span>,
        ...LIMITS.map((maxSurge) => {
          const limits = { maxSurge, maxUnavailable };
          const [id, isChosen] = [idOf(limits), idOf(limits) === idOf(chosen)];
          return (
            <label key={id} className={`holds-input centring ${isChosen ? 'on' : ''}`}>
              <input
                type="radio"
                className="covering-input"
                name="limits"
                aria-label={`maxSurge ${maxSurge}, maxUnavailable ${maxUnavailable}`}
                checked={isChosen}
                readOnly
                onClick={() => choose(limits)}
              />
              {seconds[id] === undefined ? '▶' : t('rollout.seconds', { n: seconds[id] })}
            </label>
          );
        }),
      ])}
    </div>
  );
}

/** The two limits of a rollout. Each choice replaces the same four Pods again. */
export function RolloutFigure() {
  const { t } = useTranslation('figures');
  const [chosen, choose] = useState<Limits>({ maxSurge: 1, maxUnavailable: 0 });
  const [seconds, setSeconds] = useState<PadProps['seconds']>({});
  const { result: trial, error } = useTrials(chosen, roll);
  const newest = useFigureFacts(read, trial !== undefined);
  const isOfTrial =
    newest && trial && `${newest.surge}/${newest.unavailable}` === idOf(trial.limits);
  const r = isOfTrial ? newest : undefined;
  const took = r && trial && r.endedAt > 0 ? Math.round((r.endedAt - trial.startedAt) / 1e6) : 0;
  const id = idOf(trial?.limits ?? chosen);
  if (took > 0 && seconds[id] === undefined) setSeconds({ ...seconds, [id]: took });
  const facts = r && { most: r.wanted + r.surge, least: r.wanted - r.unavailable, n: took };
  const sentence = facts ? t(took > 0 ? 'rollout.done' : 'rollout.runs', facts) : '';
  const caption = trial && (trial.refusal ? t('rollout.refused') : sentence);
  return (
    <Figure
      name="rollout"
      label={t('rollout.label')}
      view="application"
      control={<Pad {...{ chosen, choose, seconds }} />}
      {...{ caption, error }}
    >
      {r && <RolloutPicture rollout={r} stuck={false} />}
      {trial?.refusal && <samp className="error-note spaced">{trial.refusal}</samp>}
    </Figure>
  );
}
