import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { plainText } from '../../../protocol/markup.ts';
import { LateNextProblem } from '../../views/application/problems/lateProblems.ts';
import { Button } from '../../base/kit/Button.tsx';
import type { MenuEntry } from '../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { hasDraftCaption, useDraft } from '../../base/stores/draftStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { replayStory } from '../../base/stores/replay.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useSay } from '../../base/stores/useSay.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { OffersLink } from '../offers/OffersLink.tsx';
import { StoryLink } from '../offers/StoryLink.tsx';
import { BeatDashes } from './BeatDashes.tsx';
import './caption.css';
import { CaptionText, useCaptionHop } from './CaptionText.tsx';
import { HowLink, SecondSceneLink } from './HowLink.tsx';
import { IdleText } from './IdleText.tsx';
import { redo } from './undo.ts';
import { useApplicationInSight } from './useApplicationInSight.ts';
import { Way } from './Way.tsx';
import { finishApplying, useApplying } from '../../panels/editor/apply/applying.ts';
import { LateDraftCaption } from '../../panels/editor/draft/lateDraft.ts';
import { SpareSendRequests } from '../../panels/users/SendRequests.tsx';
import { useLookingBack } from '../../panels/share/useReplaying.ts';

/** Opens the hops that share the caption, and pauses so that they stay. */
function Steps({ head }: { head: number }) {
  const { t } = useTranslation('story');
  const say = useSay();
  const all = usePlayback((p) => (p.grouped ? p.story?.hops : undefined));
  // A frame that was sent before the pause can still end the group, which must not close the menu.
  const [opened, setOpened] = useState<typeof all>();
  const hops = opened ?? all?.filter((h) => h.head === head) ?? [];
  if (hops.length < 2) return null;
  const name = t('steps', { n: hops.length });
  const entries = (): readonly MenuEntry[] =>
    hops.map((h) => ({
      id: `hop/${h.n}`,
      label: `${h.n}. ${plainText(say(h))}`,
      act: () => director.look(h.n),
    }));
  return (
    <span onClickCapture={() => director.pause()}>
      <LazyMenu
        name={name}
        dataId="button/steps"
        className="btn"
        entries={entries}
        onToggle={(isOpen) => setOpened(isOpen ? hops : undefined)}
      >
        {name}
      </LazyMenu>
    </span>
  );
}

async function watchAgain(): Promise<void> {
  // Going back would cut an Apply short.
  if (useApplying.getState().pending) {
    director.play();
    await finishApplying();
  }
  replayStory();
}

/** Offers the steps that the story has skipped. */
function AgainLink() {
  const { t } = useTranslation('story');
  const hasSkipped = usePlayback((p) => p.skipped.size > 0);
  const isReplayable = useCluster((s) => Boolean(s.past) && !s.large);
  if (!hasSkipped || !isReplayable) return null;
  return (
    <Button
      look="link"
      title={t('again.hint')}
      data-id="button/watch-again"
      onClick={() => void watchAgain()}
    >
      {t('allSteps')}
    </Button>
  );
}

/** Offers to run a paused clock after an action that has had no effect yet. */
function PausedLink() {
  const { t } = useTranslation('editor');
  const waits = usePlayback(
    ({ playing, story }) => !playing && story?.hops.length === 1 && story.hops[0]!.kind === 'work',
  );
  if (!waits) return null;
  return (
    <span className="why">
      {t('paused')}{' '}
      <Button look="link" data-id="button/run-paused" onClick={() => director.play()}>
        {t('letRun')}
      </Button>
    </span>
  );
}

/** What just happened, in one sentence, with its steps and its cause. */
function StoryCaption({ hasMap }: { readonly hasMap: boolean }) {
  const { t } = useTranslation('story');
  const details = useView((s) => s.details);
  const isOnMap = useView((s) => s.view === 'cluster');
  const about = useCaptionHop();
  const scene = useScene((s) => s.scene);
  const undone = usePlayback((p) => p.undone);
  const onProblem = useScene((s) => s.note !== undefined);
  const hop = !details || scene || undone || onProblem || about === 'now' ? undefined : about;
  const troubled = useProblems((all) => all.length > 0);
  const inApplication = useApplicationInSight();
  const back = useLookingBack();
  const playing = usePlayback((p) => p.playing);
  return (
    <>
      <CaptionText hop={about} idle={<IdleText />} />
      {hasMap && !undone && <HowLink hop={about === 'now' ? undefined : about} />}
      {hasMap && !undone && <SecondSceneLink />}
      <Way />
      {!scene && !undone && !back && <PausedLink />}
      {back && <span className="back">{t(playing ? 'lookingBack.playing' : 'lookingBack')}</span>}
      {hop && <Steps head={hop.n} />}
      {hop && hop.because > 0 && (
        <span className="why hide-s">
          {t('becauseOf')}{' '}
          <Button look="link" onClick={() => director.look(hop.because)}>
            {t('hop', { n: hop.because })}
          </Button>
        </span>
      )}
      {undone && (!scene || scene.kind === 'time') && (
        <Button look="link" data-id="button/redo" onClick={() => redo(undone)}>
          {t('undone.redo')}
        </Button>
      )}
      {scene?.link && (
        <Button
          look="link"
          className="scene-link"
          data-id="button/scene-link"
          onClick={scene.link.act}
        >
          {t(scene.link.text, scene.link.params)}
        </Button>
      )}
      {inApplication && <StoryLink />}
      {hasMap && isOnMap && !undone && scene?.kind !== 'offers' && <AgainLink />}
      <OffersLink />
      {hasMap && <SpareSendRequests />}
      {troubled && inApplication && !scene && <LateNextProblem />}
      <BeatDashes />
    </>
  );
}

/** The bar below the picture: about the cluster, or about the draft that is shown in its place. */
export function Caption({ hasMap = true }: { readonly hasMap?: boolean }) {
  const isDraft = useDraft(hasDraftCaption);
  return (
    <footer className="caption flex-row">
      {isDraft ? <LateDraftCaption /> : <StoryCaption hasMap={hasMap} />}
    </footer>
  );
}
