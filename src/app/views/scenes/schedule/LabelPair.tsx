import { useTranslation } from 'react-i18next';
import { neededLabels } from '../../../base/draw/rules/pairs.ts';
import { RuleBody } from '../../../base/draw/rules/RuleBody.tsx';
import type { Picture } from './Picture.ts';
import type { NodeProps } from './Show.ts';
import { pictureAt } from './Show.ts';
import { withoutDomain } from './ruleWords.ts';

type Node = NodeProps['node'];

const keyOf = (label: string): string => label.split('=')[0]!;

/** Returns the selector's label for whose lack a node was ruled out. */
export function lackedLabel({ refusal }: Node): string | undefined {
  return refusal?.finding.kind === 'selector' ? refusal.finding.subject : undefined;
}

/** Returns the label that has ruled out a node, and so has chosen among them. */
export function decidingLabel({ nodes }: Picture): string | undefined {
  return nodes.map(lackedLabel).find(Boolean);
}

/** The label that the Pod needs above the one that a node has, whether or not they match. */
export function LabelPair(p: NodeProps) {
  const { t } = useTranslation('ruleMarks');
  const { refusal, facts } = p.node;
  const needs = refusal ? lackedLabel(p.node) : decidingLabel(pictureAt(p));
  if (!needs || (!refusal && !facts)) return null;
  const has = refusal
    ? refusal.finding.actual
    : facts?.requiredLabels.find((label) => keyOf(label) === keyOf(needs));
  const labels = { needs: [withoutDomain(needs)], has: has ? [withoutDomain(has)] : [] };
  return (
    <div className="sched-pair" aria-hidden="true">
      <RuleBody body={neededLabels({ ...labels, name: 'Pod', passes: !refusal }, t)} />
    </div>
  );
}
