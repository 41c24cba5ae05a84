import type { CSSProperties } from 'react';
import type { PathAttempt, PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';
import type { Card, Exit } from './layout.ts';
import { cardsOf, exitsOf } from './layout.ts';
import type { PathProps } from './PathProps.ts';
import type { Step, StepKind } from './steps.ts';
import { isMasqueraded, QUICK_MS, stepsOf, TRAVEL_MS } from './steps.ts';
import type { Tally } from './tally.ts';
import { NO_TALLY, tallied, untallied } from './tally.ts';

/** A moment is past (true), belongs to a later beat (false), or comes after so many ms. */
export type Moment = boolean | number;

/** The time in which a step moves, ms since the picture was rendered. */
interface Span {
  readonly start: number;
  readonly ms: number;
}

/** The part of `QUICK_MS` in which the packet moves. */
const QUICK_MOVES = 0.9;

/** What the picture shows at one beat, and when each part of it appears. */
export class Drawing {
  readonly setting: PathSetting;
  readonly request: RequestPath | undefined;
  readonly steps: readonly Step[];
  readonly quick: boolean;
  /** The index of the current step; the last one when `quick`, and -1 without a request. */
  readonly beat: number;
  readonly cards: readonly Card[];
  readonly exits: readonly Exit[];
  /** The tally before the request, and with it. */
  readonly before: Tally;
  readonly after: Tally;

  constructor({ setting, request, beat = 0, later, tally = NO_TALLY }: PathProps) {
    this.setting = request?.setting ?? setting;
    this.request = request;
    this.steps = request ? stepsOf(request, later) : [];
    this.quick = beat === 'quick';
    this.beat = Math.min(beat === 'quick' ? Infinity : beat, this.steps.length - 1);
    this.cards = cardsOf(this.setting, request);
    this.exits = this.setting.service.by === 'Headless' ? [] : exitsOf(this.cards);
    this.after = request ? tallied(tally, request) : tally;
    this.before = request ? untallied(this.after, request.id) : tally;
  }

  /** The packet passes the mechanism by: it is a later one, or it goes to a Pod's own address. */
  get bypasses(): boolean {
    return this.setting.service.by === 'Headless' || this.indexOf('track') >= 0;
  }

  /** The node replaces the source address, or will do so for a request. */
  get masquerades(): boolean {
    const { client, service, backends } = this.setting;
    if (this.request) return isMasqueraded(this.request.first);
    return client.at === 'outside' && !service.local && backends.length > 0;
  }

  /** The card that the mechanism picks first. */
  get picked(): Card | undefined {
    return this.request && this.cardOf(this.request.dials[0] ?? this.request.first);
  }

  /** The card that served the request before this one. */
  get previous(): Card | undefined {
    const slot = this.before.slots.at(-1);
    const address = slot?.served || slot?.failed.at(-1);
    return this.cardOf({ backend: this.setting.backends.findIndex((b) => b.address === address) });
  }

  cardOf({ backend }: Pick<PathAttempt, 'backend'>): Card | undefined {
    return this.cards.find((c) => c.members.includes(backend));
  }

  indexOf(kind: StepKind): number {
    return this.steps.findIndex((s) => s.kind === kind);
  }

  isAt(kind: StepKind): boolean {
    return this.steps[this.beat]?.kind === kind;
  }

  /** Returns the moment at which a part of a step is done; false if there is no such step. */
  moment(step: StepKind | number, part = 1): Moment {
    const span = this.#span(step);
    return typeof span === 'boolean' ? span : Math.round(span.start + span.ms * part);
  }

  /** Returns the timing of an animation between two parts of a step, while that step moves. */
  timing(step: StepKind | number, from = 0, to = 1): CSSProperties | undefined {
    const span = this.#span(step);
    if (typeof span === 'boolean') return undefined;
    return {
      animationDelay: `${Math.round(span.start + span.ms * from)}ms`,
      animationDuration: `${Math.round(span.ms * (to - from))}ms`,
    };
  }

  #span(step: StepKind | number): Span | boolean {
    const i = typeof step === 'number' ? step : this.indexOf(step);
    if (i < 0 || i > this.beat) return false;
    if (!this.quick) return i < this.beat || { start: 0, ms: TRAVEL_MS };
    const ms = (QUICK_MS * QUICK_MOVES) / this.steps.length;
    return { start: i * ms, ms };
  }
}
