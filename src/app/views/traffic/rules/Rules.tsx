import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExplainedGroup } from '../../../../protocol/networkAnswers.ts';
import type { PathRule, RequestPath } from '../../../../protocol/requestPath.ts';
import { HiddenNote } from '../../../base/kit/HiddenNote.tsx';
import { useCan } from '../../../base/stores/permissions.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { useRowsOf } from '../../../base/stores/wanted.ts';
import type { RulesView } from './RuleTools.tsx';
import { RuleTools } from './RuleTools.tsx';
import { judgedOf, lineOf } from './wayLines.ts';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';
import { chooseNode, useTrafficTab } from '../../../base/stores/trafficTab.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import { LeftConnections, OtherConnection, RulesInForce } from './kernelNotes.tsx';
import { Kernel, KernelHeading } from './Kernel.tsx';

/** What the drawer passes; a block has none of it. */
export interface RulesProps {
  /** The node and the request of the picture, and the rule that was asked for there. */
  readonly node?: string | undefined;
  readonly request?: RequestPath | undefined;
  readonly rule?: PathRule | undefined;
  readonly onClose?: () => void;
}

const NO_GROUPS: readonly ExplainedGroup[] = [];

/** Returns a choice of the user, which lasts until `subject` changes. */
function useChoice<T>(subject: unknown): readonly [T | undefined, (value: T) => void] {
  const [made, make] = useState<{ subject: unknown; value: T }>();
  return [made?.subject === subject ? made?.value : undefined, (value) => make({ subject, value })];
}

/** Returns a node's rules, and their lines with explanations. */
function useRules(node: string, second: number) {
  useRowsOf(`${node}/kube-proxy`);
  const { value: rules } = useAsked({ ask: 'rules', node }, second);
  const version = `${rules?.fullSyncs} ${rules?.partialSyncs} ${rules?.syncs[0]?.at} ${rules?.mode} ${rules?.hasLeftovers}`;
  const { value: groups } = useAsked({ ask: 'rulesExplained', node }, version);
  return { rules, groups };
}

function KernelOf({ node: drawn, request, rule, onClose }: RulesProps) {
  const machines = useCluster((s) => s.machines);
  const ownNode = useTrafficTab((s) => s.node);
  const [ownView, chooseView] = useChoice<RulesView>(rule);
  const [search = '', setSearch] = useChoice<string>(rule);
  useShownChoice('search', search);
  const [asked, follow] = useChoice<string>(request?.id);
  const node = machines.includes(ownNode) ? ownNode : (drawn ?? machines.at(-1) ?? '');
  const second = useTime((s) => Math.floor(s.now / 1e6));
  const moment = second + (request?.at ?? 0);
  const { rules, groups = NO_GROUPS } = useRules(node, moment);
  const chosen = useMemo(() => {
    const loose = rule?.says && { id: '', text: rule.text, says: rule.says };
    return rule && groups.length > 0 ? (lineOf(groups, rule) ?? loose) : undefined;
  }, [groups, rule]);
  const judged = rules?.judged ?? [];
  const own = judgedOf(judged, request);
  const usual = own ?? judged[0];
  const connection = asked ?? usual?.asked;
  useShownChoice('connection', connection);
  const followed = judged.find((j) => j.asked === connection) ?? usual;
  const isOnWay = chosen ? followed?.lines.includes(chosen.id) : (request ?? followed);
  const view = ownView ?? (isOnWay ? 'request' : 'rules');
  useShownChoice('tab', view);
  const isTable = view === 'connections';
  const { value: table } = useAsked(isTable ? { ask: 'connections', node } : undefined, moment);
  const text = isTable ? table?.text : rules?.tables.map((x) => x.text).join('\n');
  return (
    <>
      <Controls instead={<KernelHeading {...{ node, view, search }} />}>
        <RuleTools
          {...{ node, view, search, onClose }}
          hasModes={rules?.mode !== 'ebpf'}
          onNode={chooseNode}
          onView={chooseView}
          onSearch={setSearch}
          text={view === 'syncs' ? '' : (text ?? '')}
        />
      </Controls>
      {view === 'syncs' && <RulesInForce />}
      {view === 'request' && request && usual && !own && <OtherConnection />}
      {isTable && table && rules && <LeftConnections table={table} mode={rules.mode} />}
      <Kernel
        facts={{ rules, groups, table }}
        {...{ view, search, followed, chosen }}
        onFollow={follow}
        id={`panel-rules-${view}`}
        role="tabpanel"
        aria-labelledby={`tab-rules-${view}`}
      />
    </>
  );
}

/** Renders a node's kernel: the lines that a request met, all rules, its connections and its syncs. */
export function Rules(props: RulesProps) {
  const { t } = useTranslation('kernel');
  const showsCauses = useCan('seeCauses');
  return (
    <section
      className="node-rules flex-column"
      id="panel-rules"
      aria-label={t('name')}
      data-id="region/rules"
    >
      {showsCauses ? <KernelOf {...props} /> : <HiddenNote about="panel" />}
    </section>
  );
}
