import { FastForward, Maximize2, Minimize2, Pause, Play, Undo2 } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeWait } from '../../../../protocol/rows.ts';
import { Button, IconButton } from '../../../base/kit/Button.tsx';
import { Guard } from '../../../base/kit/Guard.tsx';
import { pxProperties } from '../../../base/kit/pxProperties.ts';
import type { TypedAction } from '../../../base/picture/PictureEntry.ts';
import { session as connection } from '../../../base/session/session.ts';
import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { director } from '../../../base/stores/Director.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { typeInTerminal } from '../../../base/stores/terminalLines.ts';
import { readTime } from '../../../base/stores/timeStore.ts';
import { useTerminals } from '../../../panels/terminal/pageShell.ts';
import { Terminal } from '../../../panels/terminal/Terminal.tsx';
import { useLoadedPicture } from '../../pictures/loadPicture.ts';
import { LiveCaption } from './LiveCaption.tsx';
import { useLiveSlide } from './liveSlideStore.ts';
import { lastCommand, rowsOf, typeFor } from './outputRoom.ts';

const ROWS = 4;
/** The height of a row at most, in the size of its type. */
const ROW = 1.4;
const MINUTE_US = 60e6;
/** After a countdown, the node gets its taint and the replacements start in this time. */
const AFTERMATH_US = 15e6;
/** The width of the column of "What if" buttons, in the size of the terminal's type. */
const WHAT_IF_WIDTH = 15;
const MODIFIERS = new Set(['Shift', 'Control', 'Alt', 'Meta']);

const focusPrompt = (box: Element): void => box.querySelector('textarea')?.focus();

function skip(us: number): void {
  connection.order({ ask: 'advance', us }).catch(reportFailure);
}

/** Returns the next thing that the controllers will do to a node that is down. */
function nextWait({ nodes }: ClusterView): NodeWait | undefined {
  return Object.values(nodes)
    .flatMap(({ wait }) => wait ?? [])
    .sort((a, b) => a.until - b.until)[0];
}

function TimeButtons({ canUndo }: { readonly canUndo: boolean }) {
  const { t } = useTranslation(['liveSlide', 'frame']);
  const playing = usePlayback((p) => p.playing);
  return (
    <>
      <IconButton
        icon={Undo2}
        label={t('frame:undo')}
        data-id="button/undo"
        disabled={!canUndo}
        onClick={() => director.undo()}
      />
      <IconButton
        icon={playing ? Pause : Play}
        label={t(playing ? 'frame:pause' : 'frame:play')}
        data-id="button/play"
        onClick={() => (playing ? director.pause() : director.play())}
      />
      <Button
        look="bare"
        icon={FastForward}
        title={t('skip.about')}
        data-id="live/skip"
        onClick={() => skip(MINUTE_US)}
      >
        {t('skip')}
      </Button>
    </>
  );
}

interface WhatIfProps {
  readonly actions: readonly TypedAction[];
  readonly wait: NodeWait | undefined;
}

function WhatIf({ actions, wait }: WhatIfProps) {
  const { t } = useTranslation('liveSlide');
  return (
    <fieldset className="live-what-if" aria-label={t('whatIf')}>
      <b aria-hidden>{t('whatIf')}</b>
      {wait && (
        <Button
          data-id="what-if/wait"
          title={t('wait.about')}
          onClick={() => skip(Math.max(0, wait.until - readTime().now) + AFTERMATH_US)}
        >
          {t(`wait.${wait.what}`)}
        </Button>
      )}
      {actions.map(({ id, label, line }) => (
        <Button
          key={id}
          title={line}
          data-id={`what-if/${id}`}
          onClick={() => typeInTerminal(line)}
        >
          {label}
        </Button>
      ))}
    </fieldset>
  );
}

/** Returns the last command once it has finished, unless a key or a click on the picture has followed it. */
function useUnreadCommand() {
  const session = useTerminals((terminals) => terminals.shown);
  useSyncExternalStore(session.subscribe, () => session.entries.at(-1));
  const isFinished = useSyncExternalStore(session.subscribe, () => session.prompt !== undefined);
  const { id, widths } = lastCommand(session.entries);
  const [readId, setReadId] = useState(id);
  return { widths: isFinished && id !== readId ? widths : [], markRead: () => setReadId(id) };
}

interface Props {
  /** The width of the terminal's text and the size of its type, px. */
  readonly width: number;
  readonly type: number;
  readonly isUpright: boolean;
}

/** The caption and the terminal of a live slide. Long output grows over the picture until the next key. */
export function LiveConsole({ width, type, isUpright }: Props) {
  const { t } = useTranslation(['liveSlide', 'frame']);
  const { follower, picture, hasEditor } = useLiveSlide();
  const session = useTerminals((terminals) => terminals.shown);
  const isEditing = useSyncExternalStore(session.subscribe, () => session.editing !== undefined);
  const [isEnlarged, setEnlarged] = useState(false);
  const [isResumed] = useState(picture?.hasActed === true);
  const { widths, markRead } = useUnreadCommand();
  const facts = picture?.facts;
  const actions = useLoadedPicture(facts?.picture)?.entry.whatIf?.(facts!.facts) ?? [];
  const wait = useCluster(nextWait);
  const hasWhatIf = actions.length > 0 || wait !== undefined;
  const beside = hasWhatIf && !isUpright ? WHAT_IF_WIDTH * type : 0;
  const isFull = isEnlarged || isEditing;
  const [, ...output] = widths;
  // Output that fits after its command has scrolled away leaves the picture and the buttons alone.
  const isLong = rowsOf(output, width - beside, type) > ROWS;
  const fontSize = isLong ? typeFor(widths, width, type) : type;
  const rows = isLong ? rowsOf(widths, width, fontSize) : 0;
  const dismiss = (): void => {
    // At the usual size, the last rows of a wide table would wrap into each other.
    const wraps = rowsOf(output, width - beside, type) > output.length;
    if (isLong && wraps && !isFull) session.scrollAway();
    markRead();
  };
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!hasEditor) focusPrompt(box.current!);
  }, [hasEditor]);
  return (
    <>
      <div
        className="live-picture"
        role="presentation"
        onClick={() => {
          dismiss();
          focusPrompt(box.current!);
        }}
      />
      <div
        className="live-console flex-column"
        ref={box}
        data-full={isFull || undefined}
        style={{ fontSize, ...pxProperties({ output: rows * fontSize * ROW, beside }) }}
        onKeyDownCapture={({ key }: KeyboardEvent) => MODIFIERS.has(key) || dismiss()}
      >
        <header className="flex-row">
          <b className="live-mark" title={t('live.about')}>
            {t(isResumed ? 'resumed' : 'live')}
          </b>
          <LiveCaption picture={picture} />
          <TimeButtons canUndo={picture?.hasActed === true} />
          <IconButton
            icon={isEnlarged ? Minimize2 : Maximize2}
            label={t(isEnlarged ? 'reduce' : 'frame:job.type')}
            data-id="live/enlarge"
            onClick={() => setEnlarged(!isEnlarged)}
          />
        </header>
        <div className="live-prompt">
          <section id="panel-terminal" aria-label={t('terminal')} data-id="region/terminal">
            <Guard what="panel">{follower && <Terminal />}</Guard>
          </section>
          {hasWhatIf && !isLong && !isFull && <WhatIf actions={actions} wait={wait} />}
        </div>
      </div>
    </>
  );
}
