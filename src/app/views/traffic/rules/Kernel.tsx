import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import type {
  ExplainedGroup,
  JudgedRow,
  RulesAnswer,
} from '../../../../protocol/networkAnswers.ts';
import type { Answers } from '../../../../protocol/questions.ts';
import { Loading } from '../../../base/kit/Loading.tsx';
import { Connections } from './Connections.tsx';
import { ConnectionWay } from './ConnectionWay.tsx';
import { NodeRules } from './NodeRules.tsx';
import type { RulesView } from './RuleTools.tsx';
import { Syncs } from './Syncs.tsx';
import type { Line } from './wayLines.ts';
import '../../../base/kit/fields.css';
import './rules.css';

/** A node's rules, their lines with explanations, and its connections if their tab is open. */
export interface KernelFacts {
  readonly rules: RulesAnswer | undefined;
  readonly groups: readonly ExplainedGroup[];
  readonly table: Answers['connections'] | undefined;
}

interface Props extends ComponentProps<'div'> {
  readonly facts: KernelFacts;
  readonly view: RulesView;
  readonly search: string;
  readonly followed: JudgedRow | undefined;
  readonly chosen?: Line | undefined;
  readonly onFollow?: (asked: string) => void;
}

/** Renders one tab of a node's kernel. */
export function Kernel({ facts, view, search, followed, chosen, onFollow, ...body }: Props) {
  const { rules, groups, table } = facts;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard scrolls it
    <div className="rule-body fills" tabIndex={0} {...body}>
      {!rules && <Loading />}
      {rules && view === 'request' && (
        <ConnectionWay judged={rules.judged} {...{ groups, followed, chosen, onFollow }} />
      )}
      {rules && view === 'rules' && <NodeRules {...{ rules, groups, search, chosen }} />}
      {rules && view === 'syncs' && <Syncs rules={rules} />}
      {view === 'connections' && table && <Connections {...{ table, search }} mode={rules?.mode} />}
    </div>
  );
}

/** Names the node, the tab and the search in place of their controls. */
export function KernelHeading(props: { node: string } & Pick<Props, 'view' | 'search'>) {
  const { t } = useTranslation('kernel');
  return (
    <p className="rule-tools">
      <b translate="no">{props.node}</b> · {t(`view.${props.view}`)} <code>{props.search}</code>
    </p>
  );
}
