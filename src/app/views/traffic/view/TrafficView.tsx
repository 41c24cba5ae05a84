import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PathBackend } from '../../../../protocol/requestPath.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import { HiddenNote } from '../../../base/kit/HiddenNote.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { linkOpened } from '../../../base/link/linkStore.ts';
import { useLessonOpen, useTrafficHidden } from '../../../base/stores/lessonStore.ts';
import { useTrafficTab } from '../../../base/stores/trafficTab.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { LoadTab } from '../load/LoadTab.tsx';
import { PathPicture } from '../path/PathPicture.tsx';
import { RaceTab } from '../race/RaceTab.tsx';
import { player, showStart } from './actions.ts';
import { followCluster } from './following.ts';
import { menusOf } from './menus.ts';
import { Offer } from './Offer.tsx';
import { RaceBar, Toolbar } from './Toolbar.tsx';
import { missingOf, useTraffic } from './trafficStore.ts';
import './trafficView.css';

/** The path needs a window of the first width, and the second beside open panels, px. */
const WINDOW_MIN = 900;
const BESIDE_PANELS_MIN = 640;

function selectBackend({ namespace, name }: PathBackend): void {
  if (namespace !== '') selectWhenThere(`Pod/${namespace}/${name}`);
}

function Path() {
  const { t } = useTranslation('trafficView');
  const { parties, setting, request, quick, later, tally } = useTraffic();
  const beat = useScene((s) => (s.owner === 'path' ? s.beat : undefined));
  const drawn = request?.setting ?? setting;
  const missing = request ? undefined : missingOf(parties);
  const menus = useMemo(() => parties && drawn && menusOf(parties, drawn, t), [parties, drawn, t]);
  return (
    <div className="traffic-stage">
      {drawn && (
        <PathPicture
          {...{ request, later, tally, menus }}
          setting={drawn}
          beat={quick ? 'quick' : beat}
          onBackend={selectBackend}
          dimmed={missing !== undefined}
        />
      )}
      {!parties && !drawn && <Loading />}
      {missing && <Offer missing={missing} />}
    </div>
  );
}

interface Props {
  readonly only?: 'path' | 'race';
}

function PathOrRace({ only }: Props) {
  const { t } = useTranslation('trafficView');
  const [box, setBox] = useState<HTMLElement | null>(null);
  const { width } = useSize(box);
  const tab = useTrafficTab((s) => s.tab);
  const inLesson = useLessonOpen();
  const busy = useTraffic((s) => s.busy > 0);
  const fits = window.innerWidth >= WINDOW_MIN && width >= BESIDE_PANELS_MIN && only !== 'race';
  const showsPath = fits && tab === 'path';
  // The tasks of a lesson name the controls, so they are there without the picture too.
  const hasControls = showsPath || (width > 0 && !fits && inLesson);
  useEffect(followCluster, []);
  useEffect(() => {
    if (!hasControls) return undefined;
    player.setVisible(true);
    return () => player.setVisible(false);
  }, [hasControls]);
  useEffect(() => {
    if (only === 'path' && fits) void linkOpened.then(showStart);
  }, [only, fits]);
  return (
    <section
      ref={setBox}
      className="traffic-view"
      aria-label={t('name')}
      data-id="region/traffic-view"
      data-busy={busy || undefined}
    >
      {hasControls ? <Toolbar short={!fits} /> : fits && <RaceBar />}
      {width > 0 && !fits && only !== 'race' && <p className="traffic-narrow">{t('narrow')}</p>}
      {showsPath ? <Path /> : width > 0 && (tab === 'load' ? <LoadTab /> : <RaceTab />)}
    </section>
  );
}

/** The view Traffic: a request's path through kube-proxy's rules, or the race of the modes. */
export function TrafficView(props: Props) {
  const isHidden = useTrafficHidden();
  return isHidden ? <HiddenNote about="panel" /> : <PathOrRace {...props} />;
}
