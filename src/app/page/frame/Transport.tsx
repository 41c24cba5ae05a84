import { Pause, Play, StepBack, StepForward } from 'lucide-react';
import type { MouseEvent, PointerEvent } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, IconButton } from '../../base/kit/Button.tsx';
import { session } from '../../base/session/session.ts';
import { director } from '../../base/stores/Director.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useTime } from '../../base/stores/timeStore.ts';

/** Pauses when the button goes down: at pace x1000 a click lasts over a minute of cluster time. */
function PlayButton() {
  const { t } = useTranslation('frame');
  const playing = usePlayback((p) => p.playing);
  const pausedByPress = useRef(false);
  const onPointerDown = (e: PointerEvent): void => {
    pausedByPress.current = playing && e.button === 0;
    if (pausedByPress.current) director.pause();
  };
  const onClick = (e: MouseEvent): void => {
    // A click by keyboard has no press before it.
    const handled = pausedByPress.current && e.detail > 0;
    pausedByPress.current = false;
    if (handled) return;
    if (playing) director.pause();
    else director.play();
  };
  return (
    <Button
      label={playing ? t('pause') : t('play')}
      className="round"
      icon={playing ? Pause : Play}
      data-id="button/play"
      onPointerEnter={() => session.renders.expectInput()}
      onPointerDown={onPointerDown}
      onClick={onClick}
    />
  );
}

/** Play or pause, between Step back and Step. A phone may show Play and the steps in different places. */
export function Transport({
  steps = true,
  hasPlay = true,
}: {
  steps?: boolean;
  hasPlay?: boolean;
}) {
  const { t } = useTranslation('frame');
  const from = useCluster((s) => s.past?.from ?? Infinity);
  const canBack = useTime((s) => s.now > from);
  return (
    <fieldset className="transport flex-row" aria-label={t('transport')}>
      {steps && (
        <IconButton
          icon={StepBack}
          label={t('stepBack')}
          data-id="button/step-back"
          disabled={!canBack}
          onClick={() => director.stepBack()}
        />
      )}
      {hasPlay && <PlayButton />}
      {steps && (
        <IconButton
          icon={StepForward}
          label={t('step')}
          data-id="button/step"
          onClick={() => director.step()}
        />
      )}
    </fieldset>
  );
}
