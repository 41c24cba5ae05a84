import { use, useMemo } from 'react';
import type { Chapter, PicturedStep } from '../../../../../lessons/lecture/Lecture.ts';
import { panelLayouts } from '../../../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../../../base/draw/PictureFrame.tsx';
import { fill } from '../../../../../lessons/variables.ts';
import { withTexts } from '../../../../base/i18n/withTexts.ts';
import { late } from '../../../../base/kit/late.tsx';
import { LessonText } from '../../LessonText.tsx';
import type { Moment } from '../lectureCluster.ts';
import { applyLine } from '../Rehearsal.ts';
import type { Slide } from '../Slide.ts';
import { EXCERPT, FileCard, fitsExcerpt, leavesRoom } from './FileCard.tsx';
import { MemberRows } from '../../../../views/controlplane/members/MemberRows.tsx';
import { ObjectTree } from '../../../../views/objects/ObjectTree.tsx';
import { PickRows } from '../../../../views/traffic/requests/PickRows.tsx';
import { ProfileTree } from '../../../../views/objects/ProfileTree.tsx';
import type { Remarks } from '../../../../base/picture/Remarks.ts';
import { RequestRows } from '../../../../views/traffic/requests/RequestRows.tsx';
import { MapPicture } from '../../../../views/cluster/MapPicture.tsx';
import { SpokenStops } from '../../../../views/application/still/SpokenStops.tsx';
import { TerminalCard } from '../../../../views/terminal/TerminalCard.tsx';
import { Loading } from '../../../../base/kit/Loading.tsx';
import { pin, pinFields } from '../../../../base/kit/pinnable.ts';
import { useView } from '../../../../base/stores/viewStore.ts';
import { useCluster } from '../../../../base/stores/clusterStore.ts';
import { IsCopied } from '../../../../base/stores/motion.ts';
import { useScene } from '../../../../base/stores/sceneStore.ts';
import { useProblems } from '../../../../base/stores/problemStore.ts';
import { useTrafficTab } from '../../../../base/stores/trafficTab.ts';
import { findSelection } from '../../../../base/stores/selectedKey.ts';
import { ControlPlaneFolded } from '../../../../panels/canvas/useLayout.ts';
import { load as loadControlPlane } from '../../../../views/controlplane/panel.ts';
import { filledPicture } from '../../../../base/picture/filledPicture.ts';
import { Pinned } from '../../../../base/picture/Pinned.tsx';
import type { ViewProps } from '../../../../base/picture/ViewProps.ts';
import { SlideChoices } from '../../../../base/screen/shownChoices.ts';
import { useBackEnd } from '../../../../base/stores/raceStore.ts';
import '../../../pictures/pictures.css';

const RaceCard = late(
  withTexts(
    ['race', 'trafficView'],
    async () => (await import('../../../../views/traffic/race/RaceCard.tsx')).RaceCard,
  ),
);

const ApplicationPicture = late(
  withTexts(
    [
      'application',
      'pod',
      'images',
      'diagram',
      'problems',
      'request',
      'reach',
      'appLoad',
      'rollout',
      'access',
    ],
    async () => (await import('../../../pictures/ApplicationPicture.tsx')).ApplicationPicture,
  ),
  Loading,
);
const TrafficPicture = late(
  withTexts(
    ['trafficView', 'path', 'race', 'load', 'loadResults', 'finder', 'rules', 'kernel'],
    async () => (await import('../../../pictures/TrafficPicture.tsx')).TrafficPicture,
  ),
  Loading,
);
const ControlPlaneLab = late(loadControlPlane, Loading);

/** The map's width beside a file, px. */
const MAP_BESIDE_FILE = 720;

interface Props extends ViewProps {
  readonly step: PicturedStep;
  readonly slide: Slide;
  readonly chapter: Chapter;
  readonly moment: Moment;
  readonly language: string;
}

/** Returns the command lines among the actions of a step. */
export function commandsOf({ do: actions }: PicturedStep, { vars }: Slide): readonly string[] {
  return actions.flatMap(({ run, apply }) =>
    run ? fill(run, vars) : apply ? applyLine(apply) : [],
  );
}

function ClusterPicture({ step, chapter, slide, box, remarks }: Props & { remarks: Remarks }) {
  const { file, hop, isBefore = false } = slide;
  const commands = commandsOf(step, slide);
  const isWide = box.width > MAP_BESIDE_FILE;
  // An upright slide has room for the whole file, or for its highlighted lines and what they led to.
  const showsResult = step.kind !== 'file' && !isBefore && !hop && fitsExcerpt(step.lines);
  const hasRoom =
    file === undefined ||
    ((isWide || showsResult) && remarks.size === 0 && leavesRoom(file, step.lines));
  const isExcerpt = file !== undefined && hasRoom && !isWide;
  const isFolded = step.show === 'workers' || (isExcerpt && step.light.length === 0);
  // If the wrong answers of a question were pale, the map would give the right one away.
  const choices = step.kind === 'question' ? step.options.map((option) => option.value) : [];
  const showsFile = file !== undefined && !(hop && !hasRoom);
  return (
    <ControlPlaneFolded value={isFolded}>
      {showsFile && (
        <FileCard name={step.file!} text={file} lit={step.lines} {...{ remarks, isExcerpt }} />
      )}
      {(hasRoom || !showsFile) && (
        <MapPicture
          parts={[...(step.parts ?? chapter.parts), ...choices]}
          light={step.light}
          focus={step.focus}
          remarks={file === undefined ? remarks : new Map()}
          hop={hop}
          command={step.kind === 'do' || commands.length !== 1 ? undefined : commands[0]}
          hidesRoles={isBefore && step.kind === 'question'}
          width={showsFile && isWide ? MAP_BESIDE_FILE : box.width}
          height={box.height - (isExcerpt ? EXCERPT.height : 0)}
        />
      )}
    </ControlPlaneFolded>
  );
}

function PageView(props: ViewProps) {
  const { step, box } = props;
  if (step.view === 'controlplane')
    return (
      <PictureFrame box={box} layouts={panelLayouts(900)}>
        <ControlPlaneLab />
      </PictureFrame>
    );
  const isApplication = step.view === 'application' || step.view === 'service';
  return isApplication ? <ApplicationPicture {...props} /> : <TrafficPicture {...props} />;
}

function Picture(props: Props) {
  const { step, slide, moment, language, box } = props;
  const { isBefore = false, requests = [], output = '', losses = [], vars } = slide;
  const remarks: Remarks = new Map(
    Object.entries(step.remarks).map(([key, text]) => [
      key,
      <LessonText key={key} {...{ text, vars, language }} />,
    ]),
  );
  switch (step.view) {
    case 'cluster':
      return <ClusterPicture {...props} remarks={remarks} />;
    case 'terminal': {
      const typed = commandsOf(step, slide).map((line) => `$ ${line}`);
      return (
        <TerminalCard
          box={props.box}
          output={isBefore ? typed.join('\n') : output}
          lit={step.lines}
        />
      );
    }
    case 'objects':
      return (
        <ObjectTree cluster={moment.cluster} light={step.light} {...{ slide, remarks, box }} />
      );
    case 'profiles':
      return <ProfileTree {...{ moment, slide, remarks, box }} />;
    case 'requests':
      return <RequestRows requests={requests} isBefore={isBefore} />;
    case 'picks':
      return <PickRows {...{ requests, remarks, isBefore }} />;
    case 'members':
      return <MemberRows runs={losses} isBefore={isBefore} />;
    case 'race':
      return <RaceCard services={step.services} />;
    default:
      // The buttons of the page's own views would change the cluster.
      return (
        <>
          <div
            key={`${step.id} ${slide.at} ${props.box.width}`}
            className="slide-lab flex-column grow"
            data-view={step.view}
            inert
          >
            <PageView {...props} />
          </div>
          {slide.journey && <SpokenStops stops={slide.journey.stops.slice(0, step.stop)} />}
        </>
      );
  }
}

function pinsOf(step: PicturedStep, selected: string, hasSlider: boolean) {
  const { namespace = '', details = false, system = false, services } = step;
  return [
    pinFields(useView, { selected, namespace, details, system }),
    pinFields(useScene),
    pin(useBackEnd, step.backend ?? useBackEnd.getInitialState()),
    pin(useProblems, []),
    ...(hasSlider ? [] : [pinFields(useTrafficTab, { services })]),
  ];
}

/** Draws the view of a step, whatever the user has chosen in the page. */
export function StepPicture(props: Props) {
  const { vars } = props.slide;
  const step = useMemo(() => filledPicture(props.step, vars), [props.step, vars]);
  const { select } = step;
  const selected = useCluster(() => (select ? findSelection(select) : ''));
  // During a lecture, the race's slider can be moved.
  const hasSlider = !use(IsCopied) && step.view === 'race';
  const pins = useMemo(() => pinsOf(step, selected, hasSlider), [step, selected, hasSlider]);
  return (
    <Pinned pins={pins}>
      <SlideChoices value={step.choices}>
        <Picture {...props} step={step} />
      </SlideChoices>
    </Pinned>
  );
}
