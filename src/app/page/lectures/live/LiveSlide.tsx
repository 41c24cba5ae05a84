import { FileCode2, LayoutDashboard } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import type { Size } from '../../../base/kit/geometry.ts';
import { pxProperties } from '../../../base/kit/pxProperties.ts';
import { Guard } from '../../../base/kit/Guard.tsx';
import { late } from '../../../base/kit/late.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { choosePace } from '../../../base/session/choosePace.ts';
import { beginLiveUse } from '../../../base/stores/lectureStore.ts';
import { ReturnButton } from '../LectureTools.tsx';
import { EDITOR_WIDTH, isUpright, pictureWidth } from '../slideSize.ts';
import { LiveConsole } from './LiveConsole.tsx';
import { toggleLiveEditor, useLiveSlide } from './liveSlideStore.ts';
import { useFollowing } from './useFollowing.ts';
import './liveSlide.css';

const Editor = late(
  async () => (await import('../../../panels/editor/Editor.tsx')).Editor,
  Loading,
);

/** The size of the terminal's type on a slide of each form, and the least on any screen, px. */
const TYPE = { wide: 22, upright: 14, least: 12 };
/** The room of the terminal's scroll bar, px. */
const SCROLL_BAR = 16;

function openPlayground(): void {
  beginLiveUse({ isOnScreen: false });
  choosePace('story');
}

function LiveTools() {
  const { t } = useTranslation(['liveSlide', 'frame', 'lecture']);
  const { follower, picture, hasEditor = false } = useLiveSlide();
  const choose = useFollowing();
  useEscape(hasEditor && toggleLiveEditor);
  return (
    <aside className="live-tools flex-row" aria-label={t('lecture:live')} aria-busy={!picture}>
      {(['cluster', 'application'] as const).map((view) => (
        <Button
          key={view}
          look="bare"
          aria-pressed={picture?.view === view}
          title={picture?.view === view && follower?.hasOwn ? t('toOwn') : undefined}
          data-id={`live/${view}`}
          onClick={() => choose(picture?.view === view ? 'own' : view)}
        >
          {t(`frame:tab.${view}`)}
        </Button>
      ))}
      <Button
        look="bare"
        icon={FileCode2}
        label={t('editor')}
        aria-pressed={hasEditor}
        data-id="live/editor"
        onClick={toggleLiveEditor}
      >
        <span>{t('editor')}</span>
      </Button>
      <Button
        look="bare"
        icon={LayoutDashboard}
        label={t('playground')}
        data-id="live/playground"
        onClick={openPlayground}
      >
        <span>{t('playground')}</span>
      </Button>
      <ReturnButton />
    </aside>
  );
}

interface Props {
  readonly stage: Size;
  /** The size at which the slide is laid out, and its scale on the stage. */
  readonly size: Size;
  readonly scale: number;
}

/** What a live slide has besides its picture. It lies over the slide, because a terminal and an editor cannot be scaled. */
export function LiveSlide({ stage, size, scale }: Props) {
  const hasEditor = useLiveSlide((live) => live.hasEditor);
  const upright = isUpright(size);
  const type = Math.max(TYPE.least, Math.floor(scale * TYPE[upright ? 'upright' : 'wide']));
  const width = pictureWidth(size) * scale;
  const lengths = {
    unit: scale,
    type,
    side: (stage.width - width) / 2,
    above: (stage.height - size.height * scale) / 2,
    'editor-width': EDITOR_WIDTH * scale,
  };
  return (
    <section
      className="live-slide"
      data-upright={upright || undefined}
      style={pxProperties(lengths)}
    >
      <LiveConsole width={width - SCROLL_BAR} type={type} isUpright={upright} />
      <LiveTools />
      {hasEditor && (
        <div className="live-editor panel">
          <Guard what="panel">
            <Editor />
          </Guard>
        </div>
      )}
    </section>
  );
}

declare global {
  interface TextFiles {
    liveSlide: typeof import('./liveSlide.en.json');
  }
}
