import type { LectureStep } from '../../../../course/lessons/lecture/Lecture.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import type { Picture, PictureFacts, SceneFields } from '../../../base/picture/PictureEntry.ts';
import type { ViewFields } from '../../../base/picture/ViewProps.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { namespaceInKey } from '../../../views/application/diagram/layout/keys.ts';
import { loadPicture } from '../../pictures/loadPicture.ts';
import { loadEntry, pictureName, traitsOf } from '../../pictures/pictureTable.ts';
import { readMoment } from '../../pictures/readRunPicture.ts';
import type { Moment } from '../lectureCluster.ts';
import type { Slide } from '../Slide.ts';
import { actionOfSlide, factsOf, orderBeside } from '../slideFacts.ts';
import type { LivePicture, LiveView } from './LivePicture.ts';
import type { Change } from './pictureAfter.ts';
import {
  changedKeys,
  changeOf,
  pictureAfter,
  subjectViewOf,
  viewAfter,
  WHOLE,
} from './pictureAfter.ts';
import type { Result } from './readResult.ts';
import { readResult } from './readResult.ts';
import { useLogin } from '../../../base/stores/login.ts';

/** The slide that goes live. */
interface Start {
  readonly step: LectureStep;
  readonly slide: Slide;
  readonly moment: Moment | undefined;
}

/** What must be read before an action, to draw what it has done. */
interface Before {
  readonly firstRow: number;
  /** The result of `begin` in the definition of the slide's picture. */
  readonly begun: unknown;
  readonly facts?: PictureFacts | undefined;
}

type Drawn = Pick<LivePicture, 'view' | 'facts'>;

const NO_CHANGE: Change = { drawn: [], workloads: [], isOfNode: false, isOfPods: false };

function readFactsOf(slide: Slide | undefined): PictureFacts | undefined {
  const facts = slide?.error === undefined ? slide && factsOf(slide) : undefined;
  return facts instanceof Error ? undefined : facts;
}

/** Returns whether a picture of what an action has caused has found nothing to draw. */
const isEmpty = ({ values }: PictureFacts): boolean =>
  values['lastBeat'] === 'none' || values['sent'] === 0;

/** Reads a slide's picture from the live cluster, and goes to another if the last command has changed something outside it. */
export class PictureFollower {
  readonly slide: Slide;
  /** The view that the user has chosen. The next action may leave the slide's own picture again. */
  #choice: LiveView | undefined;
  readonly #start: Start;
  readonly #order: SendOrder;
  /** The slide's picture, if it is one of the cluster. */
  readonly #own: PictureFacts | undefined;
  /** That picture if it is a view, or else the view of its scene's subject. */
  #subjectView: ViewFields | undefined;
  /** The view for a slide without either. */
  #usual: keyof typeof WHOLE = 'cluster';
  /** When the script's last action and the newest one began, µs. */
  #scriptedAt = 0;
  #actedAt = 0;
  /** The readings before the newest action, and before the next one. */
  #before: Before = { firstRow: 0, begun: undefined };
  #latest = this.#before;
  #result: Result | undefined;

  constructor(start: Start, order: SendOrder) {
    this.slide = start.slide;
    this.#start = start;
    this.#order = (sent) => orderBeside(readCluster(), order)(sent);
    const own = readFactsOf(start.slide);
    const isOfCluster = own && !/^view:(terminal|members)$/.test(pictureName(own.picture));
    this.#own = isOfCluster ? own : undefined;
  }

  /** The slide has a picture of the cluster. */
  get hasOwn(): boolean {
    return this.#own !== undefined;
  }

  /** Draws a view from now on. Without one, the picture follows the commands. */
  choose(view: LiveView | undefined): void {
    this.#choice = view;
  }

  /** Notes the state at the slide's moment. Call it before the first command. */
  async begin(): Promise<void> {
    this.#before = this.#latest = { ...(await this.#readBefore()), facts: this.#own };
    this.#scriptedAt = this.#actedAt = (await this.#order({ ask: 'effects' }))?.at ?? 0;
    const picture = this.#own?.picture;
    this.#subjectView = this.#own && (await subjectViewOf(this.#own));
    const { namespaces } = await this.#readApplication([]);
    const isOfDiagram = picture
      ? (await loadEntry(picture)).open(picture).view !== 'cluster'
      : namespaces.some(({ system, services }) => !system && services.length > 0);
    if (isOfDiagram) this.#usual = 'application';
  }

  /** Reads what the slide should draw now. */
  async read(): Promise<LivePicture> {
    // If no new action shows after this reading, it is one from before the next action.
    const next = await this.#readBefore();
    const actedAt = (await this.#order({ ask: 'effects' }))?.at ?? 0;
    if (actedAt !== this.#actedAt) {
      [this.#actedAt, this.#before, this.#result] = [actedAt, this.#latest, undefined];
      if (this.#choice === 'own') this.#choice = undefined;
    }
    const hasActed = actedAt > this.#scriptedAt;
    const isAsOnSlide = this.hasOwn && !hasActed && (this.#choice ?? 'own') === 'own';
    const drawn = isAsOnSlide ? await this.#readAsOnSlide() : await this.#readFollowing(hasActed);
    const { facts } = drawn;
    await loadPicture(facts.picture);
    this.#latest = { ...next, facts };
    const isMarked = hasActed && (await loadEntry(facts.picture)).marksChanges;
    const earlier = this.#before.facts;
    const other = isMarked ? earlier : undefined;
    if (hasActed && !this.#result?.isFinal) this.#result = await this.#readResult();
    const result = this.#result?.sentence;
    return { other, ...drawn, hasActed, isAsOnSlide, result, earlier };
  }

  /** The terminal and the picture say how a request or a command in a Pod has ended. */
  async #readResult(): Promise<Result | undefined> {
    const { what } = (await this.#order({ ask: 'actionBefore', at: this.#actedAt })) ?? {};
    if (what === 'exec' || what === 'traffic') return undefined;
    // A failed download of its texts must not cost the class the picture.
    return readResult(this.#order, this.#scriptedAt, (await this.#now()) + 1).catch(
      () => undefined,
    );
  }

  /** The picture keeps the marks and the layout that it shares with other slides, so that nothing moves. */
  async #readAsOnSlide(): Promise<Drawn & Pick<LivePicture, 'other' | 'neighbors'>> {
    const own = this.#own!;
    const { slide, moment } = this.#start;
    const { step = this.#start.step } = slide;
    if (!('view' in step)) return { view: 'own', facts: own };
    const action = {
      ...actionOfSlide(step, slide),
      at: await this.#now(),
      login: useLogin.getState(),
    };
    const { picture, output } = own;
    const facts = await readMoment({ picture, action, output, order: this.#order, isOnPage: true });
    return {
      view: 'own',
      facts,
      other: readFactsOf(moment?.previous?.get(slide)),
      neighbors: moment?.neighbors?.map((one) => (one.own === own ? { ...one, own: facts } : one)),
    };
  }

  async #readFollowing(hasActed: boolean): Promise<Drawn> {
    const write = await this.#order({ ask: 'effects', onlyWrites: true });
    const effects = write && write.at > this.#scriptedAt ? write : undefined;
    const own = this.#subjectView;
    const subject = own?.subject ?? own?.select ?? [];
    const all = await this.#readApplication([subject, effects ? changedKeys(effects) : []].flat());
    const change = effects ? changeOf(effects, all) : NO_CHANGE;
    const isRequest = hasActed && effects?.at !== this.#actedAt && (await this.#hasPackets());
    const read = (picture: ViewFields) =>
      this.#readPicture(
        isRequest && traitsOf(picture).drawsProblems ? { ...picture, stop: Infinity } : picture,
      );
    const choice = this.#choice;
    if (choice && choice !== 'own') return { view: choice, facts: await read(WHOLE[choice]) };
    const picture = this.#own?.picture;
    const scene = picture && 'scene' in picture && (await this.#readScene(picture));
    if (scene && !isEmpty(scene)) return { view: 'own', facts: scene };
    let view = own ? (choice ?? viewAfter(own, change, all)) : 'own';
    if (own && view === 'own') {
      const facts = await read(pictureAfter(own, change));
      if (!isEmpty(facts)) return { view, facts };
    }
    if (view === 'own') view = viewAfter(WHOLE[this.#usual], change, all);
    if (view === 'own') view = this.#usual;
    const focus = view === 'application' && change.drawn.length > 0 ? [...change.drawn] : undefined;
    return { view, facts: await read({ ...WHOLE[view], focus }) };
  }

  /** Reads the slide's scene for the newest action. Only a rollout goes on with its subject. */
  #readScene({ scene, services, select }: SceneFields): Promise<PictureFacts> {
    return this.#readPicture({ scene, services, select: scene === 'rollout' ? select : undefined });
  }

  async #readPicture(picture: Picture): Promise<PictureFacts> {
    const order = this.#order;
    const { firstRow, begun } = this.#before;
    const isOwn = this.#own && pictureName(picture) === pictureName(this.#own.picture);
    const before = isOwn ? begun : undefined;
    // This fails if the command has removed the subject, which the picture then does without.
    const ended = await (
      await loadEntry(picture)
    )
      .end?.({ picture, order, before })
      .catch(() => undefined);
    const isFresh = this.#actedAt > this.#scriptedAt;
    const at = await this.#now();
    const beganAt = isFresh ? this.#actedAt : at;
    const action = { at, previousAt: beganAt, login: useLogin.getState(), ...ended };
    return readMoment({ picture, order, before, action, beganAt, firstRow, isOnPage: true });
  }

  async #readBefore(): Promise<Before> {
    const [order, picture] = [this.#order, this.#own?.picture];
    const [row] = await order({ ask: 'trace', limit: 1 });
    const begun = picture && (await (await loadEntry(picture)).begin?.({ picture, order }));
    return { firstRow: (row?.n ?? -1) + 1, begun };
  }

  async #hasPackets(): Promise<boolean> {
    const since = this.#before.firstRow;
    const rows = await this.#order({ ask: 'trace', since, kinds: ['packet', 'lost'], limit: 1 });
    return rows.length > 0;
  }

  /** Reads the application with the namespaces of some objects expanded. */
  async #readApplication(keys: readonly string[]) {
    const open = [...new Set(keys.map(namespaceInKey))].filter(Boolean);
    return (await this.#order({ ask: 'application', open, known: 0 })).facts!;
  }

  async #now(): Promise<number> {
    return Math.round((await this.#order({ ask: 'now' })) * 1000);
  }
}
