import type { Application, ObjectFields } from '../../../../protocol/application.ts';
import type { WrittenField } from '../../../../protocol/effects.ts';
import type { Journey } from '../../../../protocol/journey.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { narrowedRules } from '../../../base/picture/narrowedRules.ts';
import { NO_RULES, type RuleFacts } from '../../../base/stores/RuleFacts.ts';
import { changesBetween, type Comparison } from '../diagram/changes/changesBetween.ts';
import { workloadsOf } from '../diagram/changes/withGonePods.ts';
import { type Changes, NO_CHANGES } from '../diagram/layout/Changes.ts';
import { isCausedBy, ruleRoomOf, ruleSubjectOf, withoutRulings } from '../rules/diagramRules.ts';
import { neededKeys, subjectKeys } from './applicationQuestions.ts';
import { connectedKeys } from './focusedApplication.ts';
import { isHidden, isOmitted } from './hiddenCallouts.ts';
import type { Stills } from './layout/Stills.ts';
import { withAddresses } from './withAddresses.ts';
import { withMatchingLabels } from './withMatchingLabels.ts';
import type { DiagramFields } from './traits.ts';

/** What a still diagram needs of a moment or a run. */
export interface DiagramFacts {
  readonly application: Application;
  readonly problems: readonly Finding[];
  readonly journey?: Journey | undefined;
  readonly rules?: RuleFacts | undefined;
  /** Without them, only existence and readiness are compared. */
  readonly fields?: readonly ObjectFields[] | undefined;
  /** The names of all Namespaces, including the empty ones. */
  readonly namespaces?: readonly string[] | undefined;
}

/** One state, or two that are compared. */
export interface Compared {
  /** The earlier moment, or the run Before, comes first. */
  readonly states: readonly DiagramFacts[];
  readonly of: Comparison['of'];
  /** The marks would give away the answer to a question. */
  readonly isWithheld?: boolean | undefined;
}

/** Returns the fields of each object that differ between two states. */
function writtenBetween(before: DiagramFacts, after: DiagramFacts): Comparison['written'] {
  const former = new Map(before.fields?.map(({ key, fields }) => [key, fields]));
  return (after.fields ?? []).flatMap(({ key, fields }) => {
    const old = former.get(key);
    if (!old) return [];
    const [was, now] = [old, fields].map((all) => new Map(all.map((one) => [one.path, one])));
    const written = [...new Map([...now!, ...was!])].flatMap(([path, { name }]): WrittenField[] => {
      const [a, b] = [was!.get(path), now!.get(path)];
      const isSame = a?.value === b?.value && a?.digest === b?.digest;
      return isSame ? [] : [{ path, name, before: a?.value, after: b?.value }];
    });
    return { key, fields: written };
  });
}

/** Returns the marks of each state. An earlier moment has none, and the run Before only its own values. */
function changesOf({ states, of }: Compared): Changes[] {
  const [before, after] = states;
  if (!before || !after) return [NO_CHANGES];
  const written = writtenBetween(before, after);
  const deletedNamespaces = before.namespaces?.filter((name) => !after.namespaces?.includes(name));
  const comparison = { of, written, deletedNamespaces };
  const objects = changesBetween(before.application, after.application, comparison);
  if (of === 'moments') return [NO_CHANGES, { objects, side: 'both' }];
  // The run Before lacks what is new in the other, even if it draws that as missing.
  const shared = new Map([...objects].filter(([, { is }]) => !is));
  return [
    { objects: shared, side: 'was' },
    { objects, side: 'now' },
  ];
}

/** Returns the keys of what a picture's `focus` keeps; none without one. */
function keptKeys(
  step: DiagramFields,
  { application, journey }: DiagramFacts,
): ReadonlySet<string> {
  return connectedKeys(application, step.focus ? neededKeys(step, journey) : []);
}

/** Returns the problems that a picture points out. */
function shownProblems(step: DiagramFields, state: DiagramFacts): Finding[] {
  const kept = new Set([...keptKeys(step, state), ...(step.focus ?? [])]);
  const found = step.view === 'service' ? [] : state.problems;
  return found.filter((problem) => !isHidden(problem, step.hide) && !isOmitted(problem, kept));
}

/** Returns the rules that a picture draws: no path without its request, and none in place of a hidden callout. */
function shownRules(step: DiagramFields, state: DiagramFacts) {
  const { rules = NO_RULES, problems, journey } = state;
  const hidden = problems.filter((problem) => isHidden(problem, step.hide));
  return withoutRulings(
    step.view === 'service' ? NO_RULES : narrowedRules(rules, step, keptKeys(step, state)),
    (one) =>
      (one.rule === 'path' && !journey) || hidden.some((problem) => isCausedBy(problem, one)),
  );
}

/** Returns whether one of some workloads uses an object, such as a ConfigMap. */
function isUsed(key: string, { application }: DiagramFacts, users: readonly string[]): boolean {
  return workloadsOf(application).some(
    (one) => users.includes(one.key) && one.uses.some(({ object }) => object === key),
  );
}

/** Returns the states of a picture with their marks. Its subject is what it names, what has changed, and its problems. */
export function stillsOf(step: DiagramFields, compared: Compared, namespace: string): Stills {
  const { isWithheld } = compared;
  const states = compared.states.map((state) => ({
    ...state,
    application: withAddresses(state.application, step.light),
  }));
  const changes = changesOf({ ...compared, states });
  const named = states.flatMap(({ journey }) => neededKeys(step, journey));
  const stills = states.map((state, i) => ({
    facts: withMatchingLabels(state.application, subjectKeys(step)),
    findings: shownProblems(step, state),
    changes: isWithheld ? NO_CHANGES : changes[i]!,
    rules: isWithheld ? NO_RULES : shownRules(step, state),
    journey: state.journey,
  }));
  const changed = [...stills.at(-1)!.changes.objects.keys()];
  const subject = [
    ...named,
    ...subjectKeys(step),
    ...stills.flatMap(({ rules }) => ruleSubjectOf(rules)),
    ...stills.flatMap(({ findings }) => findings.flatMap(({ at, other }) => [at, other])),
    ...(step.focus ? changed.filter((key) => isUsed(key, states.at(-1)!, named)) : changed),
  ];
  const card = step.choices?.card;
  // A chosen card must not push a request or a problem out of the picture.
  const needsAll = stills.some(({ journey, findings }) => journey || findings.length > 0);
  const keys = card ? [card, ...(needsAll ? subject : [])] : step.whole ? [] : subject;
  return {
    states: stills,
    subject: [...new Set(keys)],
    focus: step.focus ? [...new Set(named)] : [],
    namespace,
    ruleRoom: ruleRoomOf(...stills.map(({ rules }) => rules)),
    lit: [...subjectKeys(step), ...(step.focus ?? []), ...(card ? [card] : [])],
    hasBrowser: states.some(({ journey }) => journey?.client === ''),
    hasRollouts: states.some(({ application }) =>
      workloadsOf(application).some(({ pods }) => pods.some(({ updated }) => !updated)),
    ),
  };
}
