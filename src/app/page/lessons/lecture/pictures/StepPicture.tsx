import type { Chapter, PicturedStep } from '../../../../../lessons/lecture/Lecture.ts';
import { fill } from '../../../../../lessons/variables.ts';
import { LateApplicationView } from '../../../../views/application/LateApplicationView.ts';
import { withTexts } from '../../../../base/i18n/withTexts.ts';
import { late } from '../../../../base/kit/late.tsx';
import { LessonText } from '../../LessonText.tsx';
import type { Moment } from '../lectureCluster.ts';
import { applyLine } from '../Rehearsal.ts';
import type { Slide } from '../Slide.ts';
import { handedIn } from '../../../../base/session/handedIn.ts';
import { FileCard, leavesRoom } from './FileCard.tsx';
import { MemberRows } from './MemberRows.tsx';
import { ObjectTree } from './ObjectTree.tsx';
import { PickRows } from './PickRows.tsx';
import { ProfileTree } from './ProfileTree.tsx';
import type { Remarks } from './Remarks.ts';
import { RequestRows } from './RequestRows.tsx';
import { ServiceChain } from './ServiceChain.tsx';
import { SlideMap } from './SlideMap.tsx';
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
  readonly language: string;
  readonly height: number;
}

/** Returns the command lines among the actions of a step. */
export function commandsOf({ do: actions }: PicturedStep, { vars }: Slide): readonly string[] {
  return actions.flatMap(({ run, apply }) =>
    run ? fill(run, vars) : apply ? applyLine(apply) : [],
  );
}

function ClusterPicture({ step, chapter, slide, height, remarks }: Props & { remarks: Remarks }) {
  const { file, hop, isBefore = false } = slide;
  const commands = commandsOf(step, slide);
  const hasRoom = file === undefined || (remarks.size === 0 && leavesRoom(file, step.lines));
  // If the wrong answers of a question were pale, the map would give the right one away.
  const choices = step.kind === 'question' ? step.options.map((option) => option.value) : [];
  const showsFile = file !== undefined && !(hop && !hasRoom);
  return (
    <>
      {showsFile && <FileCard name={step.file!} text={file} lit={step.lines} remarks={remarks} />}
      {(hasRoom || !showsFile) && (
        <SlideMap
          parts={[...(step.parts ?? chapter.parts), ...choices]}
          light={step.light}
          remarks={file === undefined ? remarks : new Map()}
          hop={hop}
          command={step.kind === 'do' || commands.length !== 1 ? undefined : commands[0]}
          hidesRoles={isBefore && step.kind === 'question'}
          width={showsFile ? MAP_WIDTH.beside : MAP_WIDTH.alone}
          height={height}
        />
      )}
    </>
  );
}

/** Draws the view of a step. The page's own views are only looked at: their buttons would change the cluster. */
export function StepPicture(props: Props) {
  const { step, slide, moment, language } = props;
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
      return <TerminalCard output={isBefore ? typed.join('\n') : output} lit={step.lines} />;
    }
    case 'objects':
      return <ObjectTree cluster={moment.cluster} light={step.light} {...{ slide, remarks }} />;
    case 'service':
      return <ServiceChain entrance={slide.entrance!} cluster={moment.cluster} />;
    case 'profiles':
      return <ProfileTree {...{ moment, slide, remarks }} />;
    case 'requests':
      return <RequestRows requests={requests} isBefore={isBefore} />;
    case 'picks':
      return <PickRows {...{ requests, remarks, isBefore }} />;
    case 'members':
      return <MemberRows runs={losses} isBefore={isBefore} />;
    case 'race':
      return <RaceCard services={step.services} />;
    default: {
      const { PanelBody } = handedIn();
      return (
        <div className="slide-lab grow" data-view={step.view} inert>
          {step.view === 'application' ? (
            <LateApplicationView alone />
          ) : (
            <PanelBody tab="controlplane" />
          )}
        </div>
      );
    }
  }
}
