import { Tabs } from 'radix-ui';
import { useTranslation } from 'react-i18next';
import type { InspectorTab } from '../../base/stores/inspectorTab.ts';
import {
  INSPECTOR_TABS,
  setInspectorTab,
  useInspectorTab,
} from '../../base/stores/inspectorTab.ts';
import { can, useCan } from '../../base/stores/permissions.ts';
import { late } from '../../base/kit/late.tsx';
import { useProblems } from '../../base/stores/problemStore.ts';
import { isAbout } from '../../base/stores/problemKey.ts';
import { ComponentSummary } from './ComponentSummary.tsx';
import { EventsTab, useEventsOf } from './EventsTab.tsx';
import { Heading } from './Heading.tsx';
import { HistoryTab } from './HistoryTab.tsx';
import { ObjectSummary } from './ObjectSummary.tsx';
import { useAsked } from '../../base/session/useAsked.ts';
import type { Selected } from './useSelected.ts';
import { WhyTab } from './WhyTab.tsx';
import { YamlTab } from './YamlTab.tsx';
import type { ComponentRow } from '../../../protocol/rows.ts';
import { LogsTab } from './LogsTab.tsx';
import type { Loose } from './looseObject.ts';
import { ObjectLink } from './summary/ObjectLink.tsx';

const Problems = late(
  async () => (await import('../application/problems/ObjectProblems.tsx')).ObjectProblems,
);

function ProblemsOf({ id }: { id: string }) {
  return useProblems((all) => all.some((p) => isAbout(p, id))) && <Problems of={id} />;
}

/** Leads from a component of a real cluster to the Pod that runs it. */
function OwnPod({ of: { binary, machine } }: { of: ComponentRow }) {
  return binary !== 'kubelet' && <ObjectLink to={`Pod/kube-system/${binary}-${machine}`} />;
}

/** Everything about the selected thing, in tabs. */
export function Subject({ selected }: { selected: Selected }) {
  if (selected.type === 'component') {
    return (
      <div>
        <Heading selected={selected} />
        <div className="inspector-pad">
          <ProblemsOf id={selected.row.id} />
          {can('seeInside') ? (
            <ComponentSummary row={selected.row} />
          ) : (
            <OwnPod of={selected.row} />
          )}
        </div>
      </div>
    );
  }
  if (selected.type === 'node' && selected.row.isUnseen) return <Heading selected={selected} />;
  return <ObjectSubject key={selected.key} selected={selected} />;
}

function ObjectSubject({ selected }: { selected: Exclude<Selected, { type: 'component' }> }) {
  const { t } = useTranslation('inspector');
  const asked = useAsked({ ask: 'object', key: selected.key }, selected.row);
  const events = useEventsOf(selected.key);
  const hasWhy = useCan('seeCauses') && selected.type === 'pod' && can('seeInside');
  // Elsewhere the button Logs types its command into the terminal.
  const hasLogs = selected.type === 'pod' && !can('change');
  const tabs = INSPECTOR_TABS.filter(
    (tab) => (tab !== 'why' || hasWhy) && (tab !== 'logs' || hasLogs),
  );
  const chosen = useInspectorTab();
  return (
    <Tabs.Root
      value={tabs.includes(chosen) ? chosen : 'summary'}
      onValueChange={(tab) => setInspectorTab(tab as InspectorTab)}
    >
      <Heading selected={selected} />
      <Tabs.List className="tabs subject-tabs" aria-label={t('views')}>
        {tabs.map((tab) => (
          <Tabs.Trigger key={tab} value={tab}>
            {t(`tab.${tab}`)}
            {tab === 'events' && events.length > 0 && (
              <span className="count">{events.length}</span>
            )}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
      <Tabs.Content value="summary" className="inspector-pad">
        <ProblemsOf id={selected.key} />
        <ObjectSummary selected={selected} object={asked.value?.object} />
      </Tabs.Content>
      {hasWhy && (
        <Tabs.Content value="why" className="inspector-pad">
          <WhyTab pod={selected.row} object={asked.value?.object} />
        </Tabs.Content>
      )}
      <Tabs.Content value="events" className="inspector-pad">
        <EventsTab events={events} />
      </Tabs.Content>
      {hasLogs && (
        <Tabs.Content value="logs" className="inspector-pad">
          <LogsTab pod={selected.row} object={asked.value?.object as Loose | undefined} />
        </Tabs.Content>
      )}
      <Tabs.Content value="yaml" className="inspector-pad">
        <YamlTab name={selected.row.name} object={asked.value?.object} />
      </Tabs.Content>
      <Tabs.Content value="history" className="inspector-pad">
        <HistoryTab answer={asked.value} asking={asked.asking} />
      </Tabs.Content>
    </Tabs.Root>
  );
}
