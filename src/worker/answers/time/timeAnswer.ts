import type { TimeAnswer, TimeQuestion } from '../../../protocol/timeAnswer.ts';
import type { ObjectSource } from '../../read/ObjectSource.ts';
import { StoredObjects } from '../../read/StoredObjects.ts';
import type { DrawnView, Follower } from './Follower.ts';
import { explain } from './notes/explain.ts';
import { subjectKey } from './record/Subject.ts';
import { WatchFollower } from './WatchFollower.ts';

/** During a replay the recording is sent after every so many slices, because that takes time too. */
const SLICES_PER_VIEW = 10;

/** An open picture, with the view that was sent last. */
interface Picture {
  readonly question: TimeQuestion;
  readonly follower: Follower;
  view: DrawnView;
  /** The follower's position at that view, if it had caught up. */
  position: string | undefined;
  slices: number;
}

/** A page has one picture, but several tabs can share a served cluster. Each picture may hold a copy of it. */
const PICTURES_MAX = 4;

/** Each cluster's open pictures, the last used first. */
const pictures = new WeakMap<ObjectSource, readonly Picture[]>();

let versions = 0;

function update(picture: Picture): number {
  const { follower, view } = picture;
  const kept = follower.recall?.();
  if (kept) {
    Object.assign(picture, { view: kept, position: follower.position, slices: 0 });
    return 1;
  }
  const progress = follower.advance();
  const position = progress === 1 ? follower.position : undefined;
  const isDue = position
    ? position !== picture.position
    : ++picture.slices % SLICES_PER_VIEW === 0 || !view.recording?.pods.length;
  picture.position = position;
  if (position) picture.slices = 0;
  const { log } = follower;
  if (!isDue || !log) return progress;
  const recording = log.read();
  if (recording !== view.recording)
    picture.view = {
      version: ++versions,
      recording,
      explanation: explain(recording, log.reasons),
      starts: follower.starts ?? [],
    };
  if (position) follower.keep?.(picture.view);
  return progress;
}

/** Handles `overTime`. Without `follow` it records only the changes of the source's objects. */
export function timeAnswer(
  source: ObjectSource,
  question: TimeQuestion,
  follow = (subject: string): Follower => new WatchFollower(source, subject),
): TimeAnswer {
  const { key, since, known } = question;
  const open = pictures.get(source) ?? [];
  let picture = open.find((each) => each.question.key === key && each.question.since === since);
  const others = open.filter((each) => each !== picture);
  if (!picture) {
    const follower = follow(subjectKey(new StoredObjects(source), key));
    picture = { question, follower, view: { version: ++versions }, position: undefined, slices: 0 };
  }
  pictures.set(source, [picture, ...others].slice(0, PICTURES_MAX));
  const before = picture.view;
  const progress = update(picture);
  const { version, recording } = picture.view;
  if (version === known || !recording) return { version, progress };
  const sent = new Set(before.version === known ? before.recording?.pods : []);
  const pods = recording.pods.map((pod) => (sent.has(pod) ? pod.uid : pod));
  return { ...picture.view, progress, recording: { ...recording, pods } };
}

/** Handles `endOverTime`: closes the picture. What it has replayed stays in `kept.ts` for a while. */
export function endOverTime(source: ObjectSource, { key }: Pick<TimeQuestion, 'key'>): void {
  pictures.set(source, pictures.get(source)?.filter(({ question }) => question.key !== key) ?? []);
}
