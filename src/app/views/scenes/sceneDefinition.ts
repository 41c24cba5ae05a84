import { createElement, type FunctionComponent } from 'react';
import { literals } from '../../../protocol/markup.ts';
import { translate } from '../../base/kit/translate.ts';
import { beatNames, uniqueBeatNames } from '../../base/stores/beatNames.ts';
import type { Beat, Scene } from '../../base/stores/Scene.ts';
import type { RequestLeg } from '../../base/stores/requestLegs.ts';
import type {
  PictureEntry,
  PictureFacts,
  PictureSource,
  SceneFields,
  WrittenFields,
} from '../../base/picture/PictureEntry.ts';
import type { SceneFacts, SceneProps } from '../../base/picture/SceneFacts.ts';
import { readStories } from '../../base/picture/readAction.ts';
import { sourcesOf } from './findScene.ts';
import type { SceneDefinition, SceneEntry } from './SceneEntry.ts';

interface SceneReader<Facts>
  extends SceneEntry, Partial<Pick<PictureEntry<Facts, SceneFields>, 'open' | 'current'>> {
  /** Its leg in the view Traffic, if that is not Service. */
  readonly leg?: RequestLeg;
  /** Replaces `readScene`. Resolves to undefined if nothing has happened that the scene shows. */
  readonly read?: (source: PictureSource<SceneFields>) => Promise<Facts | undefined>;
  readonly beats: (facts: Facts) => readonly Beat[];
  /** The beats that show the result best, if the last does not. The first that a run has is used. */
  readonly results?: readonly string[];
  readonly values?: (facts: Facts) => PictureFacts['values'];
  readonly subjectView?: (facts: Facts) => WrittenFields;
  readonly drawing: () => Promise<FunctionComponent<SceneProps<Facts>>>;
}

/** Reads the facts of a scene, which is found as in the page. */
export async function readScene<Facts>(
  entry: SceneEntry<Facts>,
  source: PictureSource<SceneFields>,
) {
  const { order, now, history } = source;
  const { select, ago } = source.picture;
  const earlier = [...(history?.stories ?? (await readStories(source)))];
  const at = ago === undefined ? undefined : now - Math.round(ago * 1e6);
  const story = earlier.pop();
  const happened = { story, earlier, select, at, isOneAction: !history };
  for (const { read } of sourcesOf(entry, happened)) {
    const facts = await read(order);
    if (facts) return facts;
  }
  return undefined;
}

/** Returns the definition of a scene. A control can change which beats there are, so missing ones are skipped. */
export function defineScene<Facts>(
  reader: SceneReader<Facts>,
): SceneDefinition & PictureEntry<SceneFacts<Facts>, SceneFields> {
  const { view = 'cluster', leg = 'service' } = reader;
  const read = reader.read ?? ((source) => readScene(reader as SceneEntry<Facts>, source));
  return {
    ...reader,
    async code(name) {
      const Drawing = await reader.drawing();
      return (facts: Facts): Scene => ({
        kind: view === 'traffic' ? 'path' : name,
        beats: reader.beats(facts),
        Large: ({ beat }) => createElement(Drawing, { facts, beat }),
      });
    },
    open(picture) {
      const { scene, select: about = '', services = 0 } = picture;
      // The other views draw their scenes themselves.
      return {
        view,
        leg,
        services,
        ...(reader.open?.(picture) ?? { about }),
        ...(view === 'cluster' && { scene }),
      };
    },
    current(screen, now) {
      const { scene, beat, about: select, moment } = screen;
      if (scene === '') return reader.current?.(screen, now) ?? {};
      return { beat, select, ago: moment > 0 && `${Math.max(0, Math.round(now - moment)) / 1e6}s` };
    },
    async read(source) {
      const { picture, output } = source;
      const found = await read(source);
      const beats = found ? reader.beats(found) : [];
      const chosen = beatNames(beats).flatMap((name, i) =>
        picture.beats?.includes(name) ? i : [],
      );
      const played = chosen.length > 0 ? chosen : [...beats.keys()];
      const names = uniqueBeatNames(beats);
      const result = (picture.beat ? [picture.beat] : reader.results)?.find((name) =>
        names.includes(name),
      );
      const resting = result ? names.indexOf(result) : (played.at(-1) ?? 0);
      return { found, beats, played, resting, output };
    },
    values: ({ found, beats }) => ({
      lastBeat: beatNames(beats).at(-1) ?? 'none',
      ...(found && reader.values?.(found)),
    }),
    subjectView: ({ found }) => found && reader.subjectView?.(found),
    sentence({ beats, resting }) {
      const beat = beats[resting];
      return beat ? translate(beat.caption, literals(beat.params)) : translate('runScene:nothing');
    },
    async drawing() {
      const [{ withBeats }, Drawing] = await Promise.all([
        import('./sceneDrawings.tsx'),
        reader.drawing(),
      ]);
      return withBeats<Facts>(Drawing);
    },
  };
}
