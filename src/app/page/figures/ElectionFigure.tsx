import { Power } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { literals } from '../../../protocol/markup.ts';
import { Button } from '../../base/kit/Button.tsx';
import { pageClock } from '../../base/kit/pageClock.ts';
import { electionAt } from '../../views/scenes/election/entry.ts';
import { automation } from '../../base/session/automation.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import type { Scene } from '../../base/stores/Scene.ts';
import { leaderOf } from '../../views/scenes/ExampleRun.ts';
import { Figure } from './Figure.tsx';
import { useTrials } from './useTrials.ts';

/** An election that has run, and the leader whose loss caused it. */
interface Round {
  readonly n: number;
  readonly lost: string;
  readonly scene: Scene;
}

/** Powers on what is off, then powers off the leader. The figure plays the result when the reader asks. */
async function loseLeader(n: number): Promise<Round> {
  director.pause();
  await automation.shown();
  for (const { name, powered } of Object.values(readCluster().nodes))
    if (!powered) await automation.fault({ kind: 'start', target: name });
  await automation.advance('30s');
  const machine = await leaderOf('etcd');
  await automation.fault({ kind: 'stop', target: machine, how: 'power' });
  const now = await automation.advance('5s');
  const scene = await electionAt(Math.round(now * 1000)).load();
  if (!scene) throw new Error(`no election after the loss of ${machine}`);
  return { n, lost: machine, scene };
}

/** The election of etcd's leader. One button powers the leader off, and afterwards on again. */
export function ElectionFigure() {
  const { t } = useTranslation('figures');
  const [n, setN] = useState(0);
  const [at, setAt] = useState({ n, beat: 0 });
  const { result: round, error } = useTrials(n, loseLeader);
  const beat = at.n === round?.n ? at.beat : 0;
  const beats = round?.scene.beats ?? [];
  const shown = beats[beat];
  const waitMs = beat > 0 && beat < beats.length - 1 ? shown!.ms : 0;
  useEffect(() => {
    if (waitMs === 0) return undefined;
    return pageClock.after(waitMs, () => setAt({ ...at, beat: at.beat + 1 }));
  }, [at, waitMs]);
  const action = beat === 0 ? 'off' : waitMs > 0 ? 'next' : 'on';
  const control = (
    <Button
      data-id="figure/power"
      onClick={() => (action === 'on' ? setN(round!.n + 1) : setAt({ n, beat: beat + 1 }))}
    >
      {action !== 'next' && <Power size={14} aria-hidden />}
      {round
        ? t(action === 'next' ? action : `election.${action}`, { machine: round.lost })
        : t('election.label')}
    </Button>
  );
  const params = beat === 0 ? { ...shown?.params, machine: round?.lost ?? '' } : shown!.params;
  const caption = shown && t(beat === 0 ? 'election.steady' : shown.caption, literals(params));
  const press = round && { scene: round.scene, beat };
  return (
    <Figure name="election" label={t('election.label')} {...{ caption, error, control, press }} />
  );
}
