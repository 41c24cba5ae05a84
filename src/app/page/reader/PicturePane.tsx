import { Maximize2, RotateCcw, SquareTerminal } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useWaiting } from '../../base/kit/drawn.ts';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import { useBox } from '../../base/draw/useBox.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Blank, late } from '../../base/kit/late.tsx';
import { pageClock } from '../../base/kit/pageClock.ts';
import { session } from '../../base/session/session.ts';
import { useRehearsed } from '../lectures/articleStore.ts';
import { Figure } from '../lectures/pictures/Figure.tsx';
import type { Passage } from './passages.ts';
import { figureOf, picturedBy } from './passages.ts';
import { openLiveCluster, openSlides } from './readerActions.ts';

const LivePicture = late(async () => (await import('./LivePicture.tsx')).LivePicture, Blank);

/** How long Replay shows the previous picture, ms. */
const REWOUND_MS = 700;

interface Props {
  readonly lecture: Lecture;
  readonly passages: readonly Passage[];
  readonly index: number;
  /** The line above the picture. */
  readonly children: ReactNode;
}

/** The player's many small files must not get ahead of the worker's large ones. */
function useWorkerRequested(): boolean {
  const [isRequested, setRequested] = useState(false);
  useEffect(() => {
    void session.ordered.then(() => setRequested(true));
  }, []);
  return isRequested;
}

/** Returns the passage to draw, and how. Replay goes back by one picture, and then forwards again. */
function useTurn(
  passages: readonly Passage[],
  own: Passage | undefined,
  drawn: Passage | undefined,
) {
  const previous = own && passages[passages.indexOf(own) - 1];
  const [turn, setTurn] = useState({ id: own?.id, moves: false, isRewound: false, plays: 0 });
  if (turn.id !== own?.id)
    setTurn({ ...turn, id: own?.id, moves: turn.id === previous?.id, isRewound: false });
  const { isRewound, plays } = turn;
  const isBack = isRewound && drawn?.id === previous?.id;
  useEffect(() => {
    if (!isBack) return undefined;
    return pageClock.after(REWOUND_MS, () => setTurn((old) => ({ ...old, isRewound: false })));
  }, [isBack]);
  const canRewind = previous !== undefined && 'do' in previous.written;
  return {
    wanted: isRewound ? previous : own,
    moves: turn.moves && !isRewound,
    plays,
    replay: () => setTurn({ ...turn, moves: true, isRewound: canRewind, plays: plays + 1 }),
  };
}

/** The picture of the selected passage, with its buttons. A still image needs no cluster. */
export function PicturePane({ lecture, passages, index, children }: Props) {
  const { t } = useTranslation('reader');
  const [room, setBox] = useBox();
  const [drawn, setDrawn] = useState<Passage>();
  const selected = passages[index]!;
  const own = picturedBy(passages, index);
  const { wanted, moves, plays, replay } = useTurn(passages, own, drawn);
  if (wanted && figureOf(wanted) && drawn?.id !== wanted.id) setDrawn(wanted);
  const figure = drawn && figureOf(drawn);
  const isBusy = drawn?.id !== wanted?.id;
  useWaiting(isBusy);
  const isOpen = useRehearsed((rehearsed) => rehearsed !== undefined);
  const isLive = own !== undefined && 'do' in own.written && !('recalls' in selected.written);
  const isRequested = useWorkerRequested();
  return (
    <aside className="reader-pane" aria-label={t('picture')}>
      <header className="flex-row">{children}</header>
      <div
        className="reader-picture"
        ref={setBox}
        data-id="reader/picture"
        data-step={drawn?.id === own?.id ? selected.id : drawn?.id}
        aria-busy={isBusy}
      >
        {figure && (
          <div className="reader-layer overlay">
            <Figure figure={figure} files={lecture.files} language={lecture.language} />
          </div>
        )}
        {isBusy && <p className="reader-waiting surface">{t('preparing')}</p>}
        {isRequested && wanted && room.width > 0 && (
          <LivePicture {...{ wanted, moves, plays, room }} onDrawn={setDrawn} />
        )}
      </div>
      <footer>
        {isLive && (
          <Button
            look="bare"
            icon={RotateCcw}
            data-id="reader/replay"
            disabled={!isOpen}
            onClick={replay}
          >
            {t('replay')}
          </Button>
        )}
        <Button
          look="bare"
          icon={Maximize2}
          className="reader-enlarge"
          data-id="reader/enlarge"
          disabled={!isOpen}
          onClick={() => void openSlides()}
        >
          {t('enlarge')}
        </Button>
        {isLive && (
          <Button
            icon={SquareTerminal}
            data-id="reader/live"
            disabled={!isOpen}
            onClick={() => void openLiveCluster()}
          >
            {t('live')}
          </Button>
        )}
      </footer>
    </aside>
  );
}
