import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Election } from '../../../../protocol/failover.ts';
import type { SceneProps } from '../../../base/picture/SceneFacts.ts';
import { Stage } from '../stage/Stage.tsx';
import type { ElectionBeat } from './electionBeats.ts';
import { electionBeats, statesOf } from './electionBeats.ts';
import { ElectionPicture } from './ElectionPicture.tsx';
import { tenths } from './electionWords.ts';

function useFacts(election: Election, { members, timers, ballots }: ElectionBeat): string[][] {
  const { t } = useTranslation('election');
  const rows = members.map((m, i) => {
    const timer = timers.find(({ member }) => member === i);
    const votes = ballots.map(
      (b) => `${members[b.candidate]!.machine}: ${t(`reply.${b.replies[i]!}`)}`,
    );
    return [
      m.machine,
      statesOf(m)
        .map((state) => t(computedKey(`election:is.${state}`)))
        .join(', '),
      timer ? t('seconds', { seconds: tenths(timer.to * election.tickUs) }) : '',
      votes.join(', '),
    ];
  });
  return [
    (['member', 'role', 'timer', 'vote'] as const).map((name) => t(`facts.${name}`)),
    ...rows,
  ];
}

/** Draws an election. */
export function ElectionScene({ facts: election, beat }: SceneProps<Election>) {
  const { t } = useTranslation('election');
  const shown = useMemo(() => electionBeats(election), [election])[beat]!;
  return (
    <Stage label={t('label')} facts={useFacts(election, shown)}>
      {(room) => <ElectionPicture key={beat} election={election} beat={shown} room={room} />}
    </Stage>
  );
}
