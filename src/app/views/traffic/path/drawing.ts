import type { CSSProperties } from 'react';
import type { PathTraits } from '../../../../engine/api/Dataplane.ts';
import { traitsOf } from '../../../../engine/api/Dataplane.ts';
import type { PathAttempt, PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';
import type { Point } from '../../../base/kit/geometry.ts';
import type { ServiceCount } from './assumed.ts';
import { assumed } from './assumed.ts';

import type { Card, Exit } from './layout.ts';
import { cardsOf, exitsOf } from './layout.ts';
import type { PathProps } from './PathProps.ts';
import type { Plan } from './Plan.ts';
import { pointAt } from './Plan.ts';
import { PLANS } from './plans.ts';
import type { Rung } from './rungs.ts';
import { rungsOf } from './rungs.ts';
import type { Step, StepKind } from './steps.ts';
import { isHooked, isMasqueraded, showsLater, stepsOf, TRAVEL_MS } from './steps.ts';
import type { Tally } from './tally.ts';
import { NO_TALLY, tallied, untallied } from './tally.ts';

/** A moment is past (true), belongs to a later beat (false), or comes after so many ms. */
export type Moment = boolean | number;

/** What the picture shows at one beat, and when each part of it appears. */
export class Drawing {
  readonly plan: Plan;
  readonly count: ServiceCount;
  /** The setting with the assumed number of Services. */
  readonly setting: PathSetting;
  readonly traits: PathTraits;
  readonly request: RequestPath | undefined;
  readonly steps: readonly Step[];
  /** The steps are those of the connection's second packet. */
  readonly later: boolean;
  /** The request is one of many: the picture rests, and only its packet moves. */
  readonly quick: boolean;
  /** The index of the current step; the number of steps when the picture rests. */
  readonly beat: number;
  readonly rungs: readonly Rung[];
  readonly cards: readonly Card[];
  readonly exits: readonly Exit[];
  /** The tally before the request, and with it. */
  readonly before: Tally;
  readonly after: Tally;

  constructor(props: PathProps) {
    const { setting, count, size = 'large', request, beat = 0, later, tally = NO_TALLY } = props;
    this.plan = PLANS[size];
    this.count = count;
    this.setting = assumed(request?.setting ?? setting, count);
    this.traits = traitsOf(this.setting.mode);
    this.request = request;
    this.steps = request ? stepsOf(request, later) : [];
    this.later = request !== undefined && showsLater(request, later ?? false);
    this.quick = beat === 'quick';
    this.beat = Math.min(beat === 'quick' ? Infinity : beat, this.steps.length);
    this.rungs = rungsOf(this.setting, this.plan);
    this.cards = cardsOf(this.setting, request);
    this.exits = this.setting.service.by === 'Headless' ? [] : exitsOf(this.cards);
    this.after = request ? tallied(tally, request) : tally;
    this.before = request ? untallied(this.after, request.id) : tally;
  }

  /** All steps are over. */
  get rests(): boolean {
    return this.beat === this.steps.length;
  }

  /** More Services are assumed than the cluster has. */
  get whatIf(): boolean {
    return this.count.services > this.count.own;
  }

  /** The packet passes the mechanism by: it is a later one, or it goes to a Pod's own address. */
  get bypasses(): boolean {
    return this.setting.service.by === 'Headless' || this.indexOf('track') >= 0;
  }

  /** The connect hook changes the client's socket, so no packet has the Service's address. */
  get hooks(): boolean {
    return isHooked(this.setting);
  }

  /** The hook has found no backend, so `connect()` fails and nothing is sent. */
  get failsAtHook(): boolean {
    const first = this.request?.first;
    return this.hooks && this.setting.own >= 0 && first?.end === 'rejected' && first.backend < 0;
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

  /** Returns the point at a distance along the flow, on one of the three ways out of the mechanism. */
  onExit(along: number, place = 1): Point {
    return pointAt(this.plan, along, this.plan.exits[place]!);
  }

  /** Returns the point at a distance along the flow, in line with a card. */
  onCard(along: number, { place }: Pick<Card, 'place'>): Point {
    return pointAt(this.plan, along, this.plan.cards[place]!);
  }

  /** Returns whether what moves in a step is the client's call of `connect()`, and no packet yet. */
  isCall({ kind }: Step): boolean {
    if (!this.hooks || this.bypasses) return false;
    return this.failsAtHook || ['send', 'find', 'pick', 'dnat'].includes(kind);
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
    const i = typeof step === 'number' ? step : this.indexOf(step);
    if (i < 0 || i > this.beat) return false;
    return i < this.beat || Math.round(TRAVEL_MS * part);
  }

  /** Returns the timing of an animation between two parts of a step, while that step moves. */
  timing(step: StepKind | number, from = 0, to = 1): CSSProperties | undefined {
    const start = this.moment(step, from);
    if (typeof start === 'boolean') return undefined;
    return {
      animationDelay: `${start}ms`,
      animationDuration: `${Math.round(TRAVEL_MS * (to - from))}ms`,
    };
  }
}
