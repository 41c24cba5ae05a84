import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { leavePresent } from '../frame/presenting.tsx';
import { CloseButton } from '../../base/kit/Button.tsx';
import { Guard } from '../../base/kit/Guard.tsx';
import { LateNotice } from '../../base/kit/LateNotice.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import '../../base/kit/present.css';
import { Sprite } from '../../base/kit/Sprite.tsx';
import { useEscape } from '../../base/kit/useEscape.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { useReal } from '../../base/stores/realStore.ts';
import { select, useView } from '../../base/stores/viewStore.ts';
import { PresentMap } from '../../panels/canvas/PresentMap.tsx';
import { LateApplicationView } from '../../views/application/LateApplicationView.ts';
import { LateProblemCount } from '../../views/application/problems/lateProblems.ts';
import { MapArea } from '../frame/MapArea.tsx';
import { MapView } from '../frame/MapView.tsx';
import { useContact } from './contact.ts';
import { EventCaption, EventHistory } from './eventViews.tsx';
import './real.css';
import { Badge, Contact, RealBar } from './RealBar.tsx';
import { AskNamespace, RealNotes } from './RealNotes.tsx';

const NO_MACHINES = { controlPlanes: [], workers: [] };

/** With more machines and Pods the presentation keeps the page's map, which has smaller forms. */
const ENLARGED_MAX = 120;

interface Props {
  readonly onNamespace: (namespace: string) => void;
}

/** The view and the newest Event, large enough for a class. */
function RealPresent() {
  const { t } = useTranslation('frame');
  const isApplication = useView((s) => s.view === 'application');
  const hasProblems = useProblems((all) => all.length > 0);
  const isSmall = useCluster((s) => s.machines.length + s.pods.size <= ENLARGED_MAX);
  const map = isSmall ? (
    <PresentMap machines={NO_MACHINES} spot={false} />
  ) : (
    <MapView machines={NO_MACHINES} />
  );
  return (
    <main className="present real" data-contact={useContact()}>
      <h1>
        <EventCaption />
      </h1>
      <div className="view">{isApplication ? <LateApplicationView alone /> : map}</div>
      <footer className="flex-wrap">
        <Badge />
        <Contact />
        <span className="grow" />
        {hasProblems && !isApplication && <LateProblemCount />}
        <CloseButton label={t('presentLeave')} data-id="button/leave" onClick={leavePresent} />
      </footer>
    </main>
  );
}

function Watch({ onNamespace }: Props) {
  const contact = useContact();
  const hasData = useReal((s) => s!.heardAt > 0);
  const [isChoosing, setChoosing] = useState(false);
  const mustChoose = contact === 'tooLarge' || contact === 'forbidden';
  const isAsking = mustChoose || isChoosing;
  const choose = (namespace: string): void => {
    setChoosing(false);
    onNamespace(namespace);
  };
  return (
    <main className="app real" data-contact={contact}>
      <RealBar onChoose={choose} onAsk={() => setChoosing(true)} />
      <div className="room">
        <RealNotes />
        <div className="real-picture">
          {isAsking && (
            <AskNamespace
              onChoose={choose}
              onCancel={mustChoose ? undefined : () => setChoosing(false)}
            />
          )}
          {!isAsking && hasData && <MapArea machines={NO_MACHINES} />}
          {contact === 'connecting' && !hasData && <Loading />}
        </div>
      </div>
      {hasData && !isAsking && (
        <Guard what="strip">
          <EventHistory />
          <footer className="caption flex-row">
            <EventCaption />
          </footer>
        </Guard>
      )}
    </main>
  );
}

/** The page of `kubarium view`: the map or the application, the inspector, and the cluster's Events. */
export function RealPage(props: Props) {
  const isPresenting = useView((s) => s.presenting);
  const hasSelection = useView((s) => s.selected !== '');
  useEscape(hasSelection && (() => select('')), 'view');
  useEscape(isPresenting && leavePresent, 'presentation');
  return (
    <>
      <Sprite />
      {isPresenting ? <RealPresent /> : <Watch {...props} />}
      <LateNotice />
    </>
  );
}
