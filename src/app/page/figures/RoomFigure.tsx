import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { DecisionView } from '../../../protocol/scheduling.ts';
import { NodeCard } from '../../base/draw/cards.tsx';
import { Mark } from '../../base/kit/Mark.tsx';
import { amountText } from '../../views/scenes/schedule/amountText.ts';
import { RoomTray } from '../../views/scenes/schedule/RoomTray.tsx';
import { session } from '../../base/session/session.ts';
import { Figure } from './Figure.tsx';
import { rewind, useTrials } from './useTrials.ts';
import '../../views/scenes/schedule/schedule.css';
import '../../views/scenes/schedule/pictures.css';

/** The slider's range, in millicores. */
const CPU = { min: 250, max: 3000, step: 250 };
/** The fullest node with the largest request. */
const SCALE = 6000;

/** Creates a Pod with a request, and returns the scheduler's decision. */
async function schedule(milliCPU: number): Promise<DecisionView | undefined> {
  await rewind();
  const resources = { requests: { cpu: `${milliCPU}m` } };
  const spec = { containers: [{ name: 'web', image: 'nginx:1.27', resources }] };
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec };
  await session.call({ method: 'POST', path: '/api/v1/namespaces/default/pods', body, run: true });
  await session.order({ ask: 'advance', us: 500_000 });
  return (await session.order({ ask: 'scheduling', key: 'default/web' }))?.first;
}

/** A Pod's request against the free room of three nodes. */
export function RoomFigure() {
  const { t } = useTranslation('figures');
  const [milliCPU, choose] = useState(1000);
  const { result, error } = useTrials(milliCPU, schedule);
  const workers = (result?.nodes ?? [])
    .filter((n) => !n.controlPlane)
    .sort((a, b) => a.name.localeCompare(b.name));
  const winner = result?.decision?.node;
  const fitting = workers.filter((n) => !n.refusal).length;
  const sentence = !winner ? 'none' : fitting === 1 ? 'one' : 'several';
  const control = (
    <label className="room-request flex-wrap">
      <code>requests.cpu: {amountText('cpu', milliCPU)}</code>
      <input
        type="range"
        {...CPU}
        value={milliCPU}
        aria-label="requests.cpu"
        aria-valuetext={amountText('cpu', milliCPU)}
        onChange={(e) => choose(e.target.valueAsNumber)}
      />
    </label>
  );
  const caption = result && t(`room.${sentence}`, { node: winner, n: fitting });
  return (
    <Figure name="room" label={t('room.label')} view="cluster" {...{ caption, error, control }}>
      <ul className="sched">
        {workers.map(({ name, room, refusal }) => {
          const amounts = refusal?.finding.amounts ?? room;
          return (
            <li key={name} data-id={`figure/${name}`}>
              <NodeCard
                node={{ name }}
                className={name === winner ? 'chosen' : ''}
                aside={
                  name === winner && (
                    <span>
                      <Mark name="ready" /> {t('room.here')}
                    </span>
                  )
                }
              >
                {amounts && <RoomTray resource="cpu" amounts={amounts} scale={SCALE} />}
              </NodeCard>
            </li>
          );
        })}
      </ul>
    </Figure>
  );
}
