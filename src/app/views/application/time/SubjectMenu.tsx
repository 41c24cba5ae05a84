import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../../protocol/keys.ts';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { showSubview, useApplication } from '../../../base/stores/applicationStore.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { ownWorkloads } from './subjects.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import { SubjectName, SubjectTitle } from './titles.tsx';

/** The inspector leads to any further workloads and nodes. */
const LISTED_MAX = 100;

function entriesOf(
  keys: readonly string[],
  heading: string,
  current: string,
): readonly MenuEntry[] {
  return keys.slice(0, LISTED_MAX).map((key, i) => {
    const { kind, namespace, name } = parseKey(key);
    return {
      id: `time/subject/${key}`,
      label: name,
      ...(namespace && { hint: namespace === 'default' ? kind : `${kind} · ${namespace}` }),
      heading: i === 0 ? heading : undefined,
      checked: key === current,
      act: () => showSubview('time', key),
    };
  });
}

/** The picture's title, which opens a menu of the workloads and nodes. */
export function SubjectMenu({ subject }: { readonly subject: string }) {
  const { t } = useTranslation('overTime');
  const { name } = parseKey(subject);
  const entries = (): readonly MenuEntry[] => {
    const { facts } = useApplication.getState();
    const workloads = facts ? ownWorkloads(facts).map(({ key }) => key) : [];
    const nodes = Object.values(readCluster().nodes).flatMap((node) =>
      node.joined ? `Node/${node.name}` : [],
    );
    return [
      ...entriesOf(workloads, t('workloads'), subject),
      ...entriesOf(nodes, t('nodes'), subject),
    ];
  };
  return (
    <Controls instead={<SubjectTitle subject={subject} />}>
      <LazyMenu
        name={name ? `${name}: ${t('choose')}` : t('choose')}
        dataId="time/subject"
        className="unstyled over-time-subject flex-row"
        entries={entries}
      >
        <SubjectName subject={subject} />
        <ChevronDown className="dim" aria-hidden />
      </LazyMenu>
    </Controls>
  );
}
