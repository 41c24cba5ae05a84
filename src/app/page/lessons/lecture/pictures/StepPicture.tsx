import type { Chapter, PicturedStep } from '../../../../../lessons/lecture/Lecture.ts';
import { fill } from '../../../../../lessons/variables.ts';
import { LateApplicationView } from '../../../../views/application/LateApplicationView.ts';
import { withTexts } from '../../../../base/i18n/withTexts.ts';
import { late } from '../../../../base/kit/late.tsx';
import type { Moment } from '../lectureCluster.ts';
import { applyLine } from '../Rehearsal.ts';
import type { Slide } from '../Slide.ts';
import { handedIn } from '../../../../base/session/handedIn.ts';
import { FileCard, leavesRoom } from './FileCard.tsx';
import { LectureMap } from './LectureMap.tsx';
import { ObjectTree } from './ObjectTree.tsx';
import { ProfileTree } from './ProfileTree.tsx';
import { RequestRows } from './RequestRows.tsx';
import { TerminalCard } from './TerminalCard.tsx';
import './pictures.css';

const RaceCard = late(
  withTexts(['race', 'trafficView'], async () => (await import('./RaceCard.tsx')).RaceCard),
);

/** The map's width when it is alone and beside a file, px. */
const MAP_WIDTH = { alone: 1184, beside: 720 };

interface Props {
  readonly step: PicturedStep;
  readonly chapter: Chapter;
  readonly slide: Slide;
  readonly moment: Moment;
  /** The page's cluster is being replaced by that of this slide's chapter. */
  readonly isReplaced: boolean;
}

/** Returns the command lines among the actions of a step. */
export function commandsOf({ do: actions }: PicturedStep, { vars }: Slide): readonly string[] {
  return actions.flatMap(({ run, apply }) =>
    run ? fill(run, vars) : apply ? applyLine(apply) : [],
  );
}

function ClusterPicture({ step, chapter, slide, moment }: Props) {
  const { file, hop, isBefore = false } = slide;
  const hasRoom = file === undefined || leavesRoom(file, step.lines);
  const showsFile = file !== undefined && !(hop && !hasRoom);
  return (
    <>
      {showsFile && <FileCard name={step.file!} text={file} lit={step.lines} />}
      {(hasRoom || !showsFile) && (
        <LectureMap
          cluster={moment.cluster}
          parts={step.parts ?? chapter.parts}
          light={step.light}
          hop={hop}
          hidesRoles={isBefore && step.kind === 'question'}
          width={showsFile ? MAP_WIDTH.beside : MAP_WIDTH.alone}
        />
      )}
    </>
  );
}

/** Draws the view of a step. The page's own views are only looked at: their buttons would change the cluster. */
export function StepPicture(props: Props) {
  const { step, slide, moment, isReplaced } = props;
  const { isBefore = false, requests = [], output = '' } = slide;
  switch (step.view) {
    case 'cluster':
      return <ClusterPicture {...props} />;
    case 'terminal': {
      const typed = commandsOf(step, slide).map((line) => `$ ${line}`);
      return <TerminalCard output={isBefore ? typed.join('\n') : output} />;
    }
    case 'objects':
      return (
        <ObjectTree cluster={moment.cluster} light={step.light} marked={slide.markedPods ?? []} />
      );
    case 'profiles':
      return <ProfileTree profiles={moment.profiles} />;
    case 'requests':
      return <RequestRows requests={requests} isBefore={isBefore} />;
    case 'race':
      return <RaceCard services={step.services} />;
    default: {
      const { PanelBody } = handedIn();
      return (
        <div className="slide-lab" data-view={step.view} inert>
          {!isReplaced && step.view === 'application' && <LateApplicationView alone />}
          {!isReplaced && step.view === 'controlplane' && <PanelBody tab="controlplane" />}
        </div>
      );
    }
  }
}
