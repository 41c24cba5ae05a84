import { type ComponentProps, useCallback, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Ruling } from '../../../../protocol/effects.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { Outline } from '../../../base/draw/rules/Outline.tsx';
import type { RuleSpot } from '../../../base/draw/rules/placeRules.ts';
import { type LaidRule, type OpenRule, RuleLayer } from '../../../base/draw/rules/RuleLayer.tsx';
import { type Rect, rectStyle } from '../../../base/kit/geometry.ts';
import { problemKey } from '../../../base/stores/problemKey.ts';
import type { RuleFacts } from '../../../base/stores/RuleFacts.ts';
import type { Placed } from '../diagram/layout/places.ts';
import { type Places, refusedKey } from '../Places.ts';
import { Callouts } from '../problems/Callouts.tsx';
import { anchorsOf, groundOf, withTagsOn } from './anchors.ts';
import {
  type DiagramRule,
  diagramRules,
  refusesPods,
  rulingsOf,
  withoutRulings,
} from './diagramRules.ts';
import './diagramRules.css';

/** A narrower outline has no room for its workload's letter, px. */
const CHIP_FROM = 165;

type Anchors = ReturnType<typeof anchorsOf>;

const refusedSubjects = (facts: RuleFacts) =>
  rulingsOf(facts).flatMap(({ outcome, subject }) => (outcome === 'refused' ? subject : []));

/** Returns whether a refusal is noted on the upper edge of its object. */
const isNoted = (attempt: Ruling['subject']['attempt']) =>
  attempt === 'update' || attempt === 'delete' || attempt === 'evict';

/** The outlines of controllers' missing Pods, and the notes on objects for which something was refused. */
function Refusals({
  facts,
  places,
  anchors,
}: {
  facts: RuleFacts;
  places: Places;
  anchors: Anchors;
}) {
  const { t } = useTranslation('ruleMarks');
  // The present refusals come last, and have the number of Pods that are missing now.
  const bySubject = new Map(refusedSubjects(facts).map((subject) => [subject.workload, subject]));
  return [...bySubject.values()].map((subject) => {
    const { key, attempt } = subject;
    const slot = places.row(refusedKey(key));
    if (attempt === 'create')
      return (
        slot && (
          <Outline
            key={key}
            object={subject}
            isRefused
            style={rectStyle(slot)}
            data-narrow={slot.w < CHIP_FROM || undefined}
          >
            {t('notCreated')}
          </Outline>
        )
      );
    const box = anchors.boxOf(key);
    return (
      box &&
      isNoted(attempt) && (
        <span key={key} className="rule-note" style={{ left: box.x + box.w - 24, top: box.y }}>
          <span className="sr">{parseKey(key).name}: </span>
          {t(`refused.${attempt}`)}
        </span>
      )
    );
  });
}

/** Returns whether a refused object is drawn above its rule. It may have a slot, or exist after all. */
function standsOutside(ruling: Ruling, facts: RuleFacts, anchors: Anchors): boolean {
  return !refusesPods(ruling, facts) && !anchors.boxOf(ruling.subject.key);
}

/** Keeps only the open rule on a frame's edge, for a picture in which the others cannot be expanded. */
function withoutCrowding(all: readonly DiagramRule[]): readonly DiagramRule[] {
  const place = all.find(({ isOpen }) => isOpen)?.rule.place;
  if (!place?.startsWith('Namespace/')) return all;
  return all.filter(
    ({ rule, isOpen, ruling }) => isOpen || ruling?.outcome === 'refused' || rule.place !== place,
  );
}

interface Props extends Omit<ComponentProps<typeof Callouts>, 'places' | 'replaced'> {
  readonly frames: readonly Placed[];
  readonly places: Places;
  readonly facts: RuleFacts;
  /** Room that callouts leave free, although nothing is laid out there. */
  readonly keptFree?: readonly Rect[] | undefined;
  /** Returns the function that opens the scene of a decision, if there is one. */
  readonly showHow?: ((ruling: Ruling) => LaidRule['showHow']) | undefined;
  /** A draft has no callouts, buttons or server messages, because the editor's list has those. */
  readonly isDraft?: boolean;
  /** Gets the open rule whenever the rules have been placed. */
  readonly onOpened?: (rule: OpenRule | undefined) => void;
}

/** Draws the rules over the diagram, and the callouts of the problems that the open rule does not show. */
export function RulesAndCallouts({
  frames,
  places,
  facts,
  keptFree,
  showHow,
  onPlaced,
  onOpened,
  isDraft = false,
  ...callouts
}: Props) {
  const { t } = useTranslation('ruleMarks');
  const { problems, controls, height } = callouts;
  const current = controls?.current.key;
  const action = facts.effects?.at;
  const [choice, choose] = useState({ id: '', action, current });
  // The next action or problem decides again which rule is open.
  const selected = choice.action === action && choice.current === current ? choice.id : '';
  const [spots, setSpots] = useState<readonly RuleSpot[]>();
  const anchors = useMemo(() => anchorsOf(frames, places), [frames, places]);
  const rules = useMemo(() => {
    const visited = problems.find((problem) => problemKey(problem) === current);
    const isDrawn = (key: string): boolean => anchors.of(key) !== undefined;
    const all = diagramRules(
      isDraft ? withoutRulings(facts, ({ rule }) => rule === 'other') : facts,
      problems,
      { selected, visited, isDrawn, covers: anchors.covers },
      t,
    );
    return (controls ? all : withoutCrowding(all)).map(({ rule, isOpen, ruling, problem }) => {
      const buttons = problem && controls && (
        <div className="rule-problem" data-id={`problem/${problems.indexOf(problem) + 1}`}>
          <controls.Problem problem={problem} onTake={controls.onClose} />
        </div>
      );
      const laid: LaidRule = {
        ...anchors.of(rule.place)!,
        rule,
        isOpen,
        buttons,
        hasOutline: ruling !== undefined && standsOutside(ruling, facts, anchors),
        showHow: ruling && showHow?.(ruling),
      };
      return { ...laid, problem };
    });
  }, [facts, problems, current, selected, anchors, controls, showHow, isDraft, t]);
  const ground = useMemo(() => {
    const noted = refusedSubjects(facts)
      .filter(({ attempt }) => isNoted(attempt))
      .map(({ key }) => key);
    return groundOf(frames, withTagsOn(places, noted), height);
  }, [facts, frames, places, height]);
  const hasRules = isDraft || rules.length > 0 || facts.blocking.length > 0;
  const boxes = useMemo(() => (hasRules ? spots?.map(({ box }) => box) : []), [hasRules, spots]);
  const around = useMemo(
    () => ({ ...places, taken: [...places.taken, ...(boxes ?? []), ...(keptFree ?? [])] }),
    [places, boxes, keptFree],
  );
  const report = useCallback(
    (own: readonly Rect[]) => boxes && onPlaced?.([...boxes, ...own]),
    [boxes, onPlaced],
  );
  const take = useCallback(
    (all: readonly RuleSpot[], open?: OpenRule) => {
      setSpots(all);
      onOpened?.(open);
    },
    [onOpened],
  );
  // Without rules there is no layer to report that none is open.
  useEffect(() => {
    if (!hasRules) onOpened?.(undefined);
  }, [hasRules, onOpened]);
  useEffect(() => {
    if (isDraft) report([]);
  }, [isDraft, report]);
  const replaced = rules.find(({ isOpen }) => isOpen)?.problem;
  return (
    <>
      {hasRules && (
        <RuleLayer
          {...{ rules, ground, selected }}
          onSelect={(id) => choose({ id, action, current })}
          onPlaced={take}
        >
          <Refusals {...{ facts, places, anchors }} />
        </RuleLayer>
      )}
      {!isDraft && <Callouts places={around} replaced={replaced} onPlaced={report} {...callouts} />}
    </>
  );
}
