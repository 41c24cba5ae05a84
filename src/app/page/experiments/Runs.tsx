import { type ComponentProps, use, useMemo } from 'react';
import type { ComparisonState } from '../../../course/lessons/experiment/ExperimentRun.ts';
import { PicturePlace, PLACES } from '../../base/draw/Place.ts';
import type { ExperimentPicture } from '../../../course/lessons/experiment/Experiment.ts';
import { useBox } from '../../base/draw/useBox.ts';
import { Loading } from '../../base/kit/Loading.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import { TimeRuns } from '../../views/application/time/runs/lateTimeRuns.ts';
import type { TimeRunsProps } from '../../views/application/time/runs/TimeRunsProps.ts';
import { RunPair } from '../../views/comparison/RunPair.tsx';
import { useRunSentence } from '../pictures/loadPicture.ts';
import type { PictureFacts } from '../../base/picture/PictureEntry.ts';
import { directionOf, traitsOf } from '../pictures/pictureTable.ts';
import { RunPicture } from '../pictures/RunPicture.tsx';
import { PlayedCommands } from './PlayedCommands.tsx';
import { Saveable } from '../../base/draw/Saveable.tsx';

interface Props extends Omit<TimeRunsProps, 'runs'> {
  readonly picture: ExperimentPicture;
  readonly state: ComparisonState<PictureFacts>;
  /** Leaves out what explains the result. */
  readonly isWithheld?: boolean;
  readonly followsVote?: boolean;
}

function FittedRun({
  medium,
  ...props
}: Omit<ComponentProps<typeof RunPicture>, 'box'> & Pick<Props, 'medium'>) {
  const { facts, other, plays = 0, onPlayEnd } = props;
  const [{ width, height }, setBox] = useBox();
  return (
    <div ref={setBox} className="experiment-run">
      <PicturePlace value={PLACES[medium === 'slide' ? 'slide' : 'page']}>
        <RunPicture {...props} box={{ width, height: medium === 'phone' ? Infinity : height }} />
      </PicturePlace>
      {plays > 0 && !traitsOf(facts.picture).hasPlayback && (
        <PlayedCommands output={facts.output} other={other?.output ?? ''} onEnd={onPlayEnd} />
      )}
    </div>
  );
}

function RunText({ facts }: { facts: PictureFacts }) {
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a text that scrolls is scrolled by keys
    <div className="experiment-run experiment-run-text prose" tabIndex={0}>
      <p>
        <RichText text={useRunSentence(facts)} />
      </p>
      {facts.output.trim() && <pre className="code-block pre-wrap">{facts.output.trim()}</pre>}
    </div>
  );
}

function Pictures({ picture, state: { before, after }, isWithheld, followsVote, ...shown }: Props) {
  const { heads, medium, table, plays, onPlayEnd } = shown;
  const runs = after ? [before, after] : [before];
  if ('view' in picture && traitsOf(picture).hasTimeAxis) {
    const { row, lane, closeup } = picture;
    return (
      <TimeRuns
        {...shown}
        runs={runs.map(({ time }) => time)}
        {...{ row, lane, closeup }}
        table={table || picture.table}
      />
    );
  }
  const direction = directionOf(picture, medium === 'slide' && after !== undefined);
  return (
    <RunPair {...{ heads, medium, direction, followsVote }}>
      {(index, isEnlarged) => {
        const facts = runs[index]!.picture;
        if (!facts) return <Loading />;
        if (table) return <RunText facts={facts} />;
        return (
          <FittedRun
            facts={facts}
            other={isEnlarged ? undefined : runs[1 - index]?.picture}
            side={index}
            {...{ medium, plays, onPlayEnd, isWithheld }}
          />
        );
      }}
    </RunPair>
  );
}

/** The picture of one run, or those of Before and After. A presenter operates them on a slide too. */
export function Runs(props: Props) {
  const outer = use(PicturePlace);
  const place = useMemo(() => ({ ...outer, hasControls: true }), [outer]);
  return (
    <PicturePlace value={place}>
      <Saveable>
        <Pictures {...props} />
      </Saveable>
    </PicturePlace>
  );
}
