import { ListFilter } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import type { ObjectRow } from '../../../protocol/rows.ts';
import { Controls } from '../../base/draw/Controls.tsx';
import type { Layout } from '../../base/graph/layout.ts';
import { type ShelfRow, steadyRows } from '../../base/graph/shelf.ts';
import { LazyMenu, type MenuEntry } from '../../base/kit/LazyMenu.tsx';
import type { Translate } from '../../base/kit/translate.ts';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { useLateSelection } from '../../base/stores/useLateSelection.ts';
import { drawNamespace, select, unfoldSystem, useView } from '../../base/stores/viewStore.ts';
import { Shelf } from './drawing/Shelf.tsx';
import { readShelf } from './facts/readShelf.ts';

/** Objects in the menu at most; kubectl has the rest. */
const LISTED_MAX = 300;

function objectEntry({ uid, kind, namespace, name }: ObjectRow): MenuEntry {
  const act = (): void => select(uid);
  return { id: `object/${uid}`, label: name, hint: `${kind} ${namespace}`, act };
}

function namespaceEntries(t: Translate<'canvas'>): readonly MenuEntry[] {
  const { namespace, system } = useView.getState();
  const names = Object.values(readCluster().objects)
    .filter((o) => o.kind === 'Namespace' && (system || !isSystem(o.name)))
    .map((o) => o.name)
    .sort();
  return [
    ...['', ...names].map((name) => ({
      id: `namespace/${name}`,
      label: name || t('allNamespaces'),
      checked: namespace === name,
      act: () => drawNamespace(name),
    })),
    {
      id: 'namespace/system',
      label: t('systemToo'),
      apart: true,
      checked: system,
      act: () => unfoldSystem(!system),
    },
  ];
}

/** The shelf of the page's cluster, with its menus. */
export function LiveShelf({ layout }: { layout: Layout }) {
  const { t } = useTranslation('canvas');
  const objects = useCluster((s) => s.objects);
  const { namespace, system, details, selected } = useView(
    useShallow(({ namespace, system, details, selected }) => ({
      namespace,
      system,
      details,
      selected,
    })),
  );
  const unfolded = useLateSelection();
  const owner = useCluster((s) => s.pods.get(unfolded)?.owner ?? '');
  const problems = useProblems();
  const fresh = useMemo(
    () =>
      readShelf(
        { objects, pods: readCluster().pods },
        { namespace, system, details, selected: unfolded },
        problems,
      ),
    // The owner of a selected Pod may become known later.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
    [objects, namespace, system, details, unfolded, owner, problems],
  );
  // The rows stay in their order while the pointer is over them.
  const [held, hold] = useState<readonly ShelfRow[]>();
  const rows = held ? steadyRows(held, objects, { rows: fresh, selected: unfolded }) : fresh;
  // A list that is removed under the pointer reports no leave.
  if (held && rows.length === 0) hold(undefined);
  const namespaceMenu = (
    <Controls>
      <LazyMenu
        name={t('namespaces')}
        dataId="button/namespaces"
        className="btn bare nopan"
        entries={() => namespaceEntries(t)}
      >
        <ListFilter size={13} strokeWidth={1.75} aria-hidden="true" />
      </LazyMenu>
    </Controls>
  );
  const renderRest = (count: number) => (
    <Controls instead={count > 0 && !layout.narrow && <p>+{count}</p>}>
      <LazyMenu
        name={t('allObjects')}
        dataId="button/objects"
        className="link nopan"
        entries={() => rows.slice(0, LISTED_MAX).map(({ uid }) => objectEntry(objects[uid]!))}
      >
        {t('allObjects')}
      </LazyMenu>
    </Controls>
  );
  const onPoint = (isInside: boolean): void => hold(isInside ? rows : undefined);
  return (
    <Shelf
      {...{ rows, objects, problems, selected, namespace, layout }}
      controls={{ namespaceMenu, renderRest, onPoint }}
    />
  );
}
