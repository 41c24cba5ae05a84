import type { Application, AppService, AppWorkload } from '../../../../protocol/application.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { plainText } from '../../../../protocol/markup.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { podMark } from '../../../base/graph/podMark.ts';
import type { MarkName } from '../../../base/kit/marks.ts';
import { spokenChanges } from '../diagram/layout/changeText.ts';
import type { Setting } from '../diagram/layout/Drawing.ts';
import { countOf, ownedBy } from '../diagram/layout/spoken.ts';
import { isTroubled } from '../diagram/layout/tiles.ts';
import { BROWSER } from '../Places.ts';
import { affectedBy } from '../problems/affectedBy.ts';
import { callsOf } from './callsOf.ts';
import type { Card, Graph, Home, Link } from './Graph.ts';
import { type Label, cardLabel, smallWidth, STATUS_W } from './labels.ts';
import { shortReason } from './shortReason.ts';
import { symptomsOf } from '../diagram/layout/symptoms.ts';

/** The width of a Pod's mark with its gap, em. */
export const MARK_W = 0.79;

/** One of the states that share a graph, with the words for it. */
export interface ShownState extends Pick<
  Setting,
  't' | 'language' | 'chip' | 'findings' | 'changes' | 'reached' | 'draft'
> {
  readonly facts: Application;
}

/** How a card looks in one state. */
export interface Face extends Label {
  readonly card: Card;
  readonly hue: number | undefined;
  /** A mark for each Pod, or one mark before `count`. */
  readonly marks: readonly MarkName[];
  readonly count: string;
  /** Its first problem. */
  readonly problem:
    | (Pick<Finding, 'tone'> & { readonly n: number; readonly reason: string })
    | undefined;
  /** The first card of a stack has its Services. They are detached if they select nothing. */
  readonly disc: { readonly count: number; readonly isDetached: boolean } | undefined;
  /** `drafted`: Apply would create it. */
  readonly change: 'changed' | 'drafted' | 'gone' | undefined;
  /** The names of what it calls. */
  readonly calls: readonly string[];
  readonly spoken: string;
  readonly description: string;
}

function podsOf(
  workload: AppWorkload,
  room: number,
  t: Setting['t'],
): Pick<Face, 'marks' | 'count'> {
  const { kind, pods, ready, wanted } = workload;
  if (kind === 'CronJob') return { marks: [], count: '' };
  if (pods.length === 0 && kind !== 'Job') return { marks: [], count: t('noPods') };
  if (pods.length * MARK_W <= room && kind !== 'Job')
    return { marks: pods.map(podMark), count: '' };
  const worst = pods.find(isTroubled) ?? pods.find((pod) => pod.class !== 'good') ?? pods[0];
  const share = `${ready}/${wanted}`;
  const hasShare = (kind === 'Job' || ready !== wanted) && MARK_W + smallWidth(share) <= room;
  return { marks: worst ? [podMark(worst)] : [], count: hasShare ? share : `${wanted}` };
}

function addTo<T>(lists: Map<string, T[]>, key: string, item: T): void {
  if (!lists.get(key)?.push(item)) lists.set(key, [item]);
}

/** The cards and links of a graph as they are in one state. */
export class Faces {
  readonly links: readonly Link[];
  readonly #graph: Graph;
  readonly #state: ShownState;
  readonly #present = new Set<string>();
  readonly #workloads = new Map<string, AppWorkload>();
  readonly #services = new Map<string, AppService>();
  readonly #problems = new Map<string, Finding[]>();

  constructor(graph: Graph, state: ShownState) {
    this.#graph = graph;
    this.#state = state;
    this.links = graph.linksOf(callsOf(state.facts, state.reached));
    for (const ns of state.facts.namespaces) {
      const {
        workloads,
        services,
        entrances,
        gatewayApi: api,
      } = state.reached ? symptomsOf(ns, state.reached) : ns;
      for (const workload of workloads) this.#workloads.set(workload.key, workload);
      for (const service of services) this.#services.set(service.key, service);
      for (const { key } of [
        workloads,
        services,
        entrances,
        api?.gateways ?? [],
        api?.routes ?? [],
      ].flat())
        this.#present.add(key);
    }
    for (const problem of state.findings)
      for (const key of this.#troubledBy(problem)) addTo(this.#problems, key, problem);
  }

  /** Returns the keys of the cards that show a problem. A shared ConfigMap has it on every card whose Pods suffer. */
  #troubledBy(problem: Finding): Set<string> {
    const { at, pods, other, id } = problem;
    const home = this.#graph.homeOf(at);
    const isOwn = home?.card.key === at || home?.stack.services.includes(at);
    const named = id === 'name-not-resolved' ? `Service/${parseKey(at).namespace}/${other}` : other;
    const stub = this.#graph.homeOf(named)?.card.form === 'missing' ? [named] : [];
    const keys = stub[0] ? stub : [...affectedBy(problem), ...(isOwn ? [] : pods)];
    return new Set(keys.flatMap((key) => this.#graph.homeOf(key)?.card.key ?? []));
  }

  #changeOf({ card, stack }: Home): Face['change'] | 'absent' {
    const { changes, draft } = this.#state;
    const { key, form, parts, totals } = card;
    if (totals) return undefined;
    if (form === 'missing') return this.links.some(({ to }) => to === key) ? undefined : 'absent';
    if (!this.#present.has(key)) return changes.objects.has(key) ? 'gone' : 'absent';
    if (draft?.created.has(key)) return 'drafted';
    const isRolling = this.#workloads.get(key)?.pods.some(({ updated }) => !updated);
    const isChanged = [key, ...stack.services, ...parts].some((own) => changes.objects.has(own));
    return isRolling || isChanged ? 'changed' : undefined;
  }

  #discOf(services: readonly string[]): Face['disc'] {
    const own = services.flatMap((key) => this.#services.get(key) ?? []);
    if (own.length === 0) return undefined;
    const isDetached = !this.#state.reached && own.every(({ workloads }) => workloads.length === 0);
    return { count: own.length, isDetached };
  }

  #nameOf(key: string): string {
    return key === BROWSER
      ? this.#state.t('browser')
      : this.#graph.nameOf(this.#graph.homeOf(key)!.card);
  }

  #spoken({ card, stack }: Home, note: string, calls: readonly string[]): string {
    const { t, language } = this.#state;
    const { kind, namespace } = parseKey(card.key);
    const workload = this.#workloads.get(card.key);
    const list = (names: readonly string[]) => ({
      names: new Intl.ListFormat(language).format(names),
    });
    const callers = this.links.flatMap(({ from, to }) =>
      to === stack.id ? this.#nameOf(from) : [],
    );
    const isObject = !card.totals && card.form !== 'missing';
    return [
      card.name,
      card.form === 'namespace' && kind,
      card.form === 'release' && t('release'),
      isObject ? t('say.in', { kind, namespace }) : note,
      workload && (workload.schedule || countOf(workload, this.#state)),
      workload && ownedBy(workload, this.#state),
      callers.length > 0 && t('calledBy', list(callers)),
      calls.length > 0 && t('say.calls', list(calls)),
    ]
      .filter(Boolean)
      .join(', ');
  }

  /** Returns the disc of a card in a list, which has no stacks: the Services that select this card. */
  discOfRow(key: string): Face['disc'] {
    const { stack } = this.#graph.homeOf(key)!;
    const services = stack.services.filter((one) => {
      const selected = this.#state.reached ? [] : (this.#services.get(one)?.workloads ?? []);
      if (selected.length > 0) return selected.includes(key);
      return stack.cards.length === 1 || parseKey(one).name === parseKey(key).name;
    });
    return this.#discOf(services);
  }

  hasProblem(key: string): boolean {
    return this.#problems.has(key);
  }

  /** Returns the face of a card, unless only another state has it. `remark` replaces its note, and `namespace` is its note if it has no other. */
  of(key: string, remark = '', namespace = ''): Face | undefined {
    const { t, chip, language, findings, changes } = this.#state;
    const home = this.#graph.homeOf(key)!;
    const change = this.#changeOf(home);
    if (change === 'absent') return undefined;
    const workload = this.#workloads.get(key);
    const card = workload ? { ...home.card, workload } : home.card;
    const label = cardLabel(card, t, remark, namespace);
    const problems = this.#problems.get(key) ?? [];
    const [first] = problems;
    const calls = this.links.flatMap(({ from, to }) => (from === key ? this.#nameOf(to) : []));
    const { totals } = card;
    const marks: MarkName[] = totals ? [totals.ready < totals.pods ? 'notready' : 'ready'] : [];
    const own = changes.objects.get(key);
    return {
      ...label,
      ...(workload
        ? podsOf(workload, STATUS_W[label.note ? 'least' : 'usual'], t)
        : { marks, count: '' }),
      card,
      change,
      calls,
      hue: card.workload && chip(home.stack.region, card.name).hue,
      disc: key === home.stack.id ? this.#discOf(home.stack.services) : undefined,
      problem: first && {
        n: findings.indexOf(first) + 1,
        tone: first.tone,
        reason: t(`reason.${shortReason(first.id)}`),
      },
      spoken: this.#spoken(home, label.note, calls),
      description: [
        ...(own ? [`${spokenChanges(own, this.#state)}.`] : []),
        ...problems.map(({ says }) => plainText(says[language])),
      ].join(' '),
    };
  }
}
