import type { ExplainedGroup, RulesAnswer } from '../../../../protocol/networkAnswers.ts';
import { NodeRules } from './NodeRules.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import './rules.css';
import '../runTraffic.css';

/** A node's rules, and the lines that are shown. */
export interface RulesFacts {
  readonly node: string;
  readonly rules: RulesAnswer;
  readonly search: string;
  readonly groups: readonly ExplainedGroup[];
}

/** The rules as a list that scrolls. */
export function RunRules({ facts }: DrawingProps<RulesFacts>) {
  return (
    <div className="run-scene run-scene-stage" data-resting="">
      <b translate="no">{facts.node}</b>
      <section className="run-rules rule-body fills" aria-label={facts.node}>
        <NodeRules {...facts} search="" chosen={undefined} />
      </section>
    </div>
  );
}
