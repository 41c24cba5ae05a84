import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../../protocol/problems.ts';
import type { RuleFacts } from '../../../base/stores/RuleFacts.ts';
import { diagramRules } from '../rules/diagramRules.ts';
import type { CardAttention } from './CardView.tsx';
import type { Graph } from './Graph.ts';

/** A state of the application, with its rules and its problems. */
export interface Ruled {
  readonly rules: RuleFacts;
  readonly findings: readonly Finding[];
}

const EVERYWHERE = { selected: '', isDrawn: () => true, covers: () => false };

/** Returns the open rule's limit, such as "at least 2", with the card that it has decided about. */
export function useRuleNumber(graph: Graph, { rules, findings }: Ruled): CardAttention['rule'] {
  const { t } = useTranslation('ruleMarks');
  return useMemo(() => {
    const open = diagramRules(rules, findings, EVERYWHERE, t).find(({ isOpen }) => isOpen);
    if (!open) return undefined;
    const { place, body, spoken } = open.rule;
    const key = graph.homeOf(open.ruling?.subject.workload ?? place)?.card.key;
    return key ? { key, number: body?.is === 'meter' ? body.flag : '', spoken } : undefined;
  }, [graph, rules, findings, t]);
}
