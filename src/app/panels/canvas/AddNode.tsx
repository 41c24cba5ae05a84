import { Plus } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Layout } from '../../base/graph/layout.ts';
import { addNodePlace } from '../../base/graph/labels.ts';
import { Button } from '../../base/kit/Button.tsx';
import { rectStyle } from '../../base/kit/geometry.ts';
import { startAddingNode } from '../../base/stores/nodeEditorStore.ts';

export function AddNode({ layout }: { layout: Layout }) {
  const { t } = useTranslation('canvas');
  const box = addNodePlace(layout);
  return (
    box && (
      <Button
        look="link"
        className="band-link add-node nopan"
        style={rectStyle(box)}
        data-id="button/add-node"
        onClick={() => startAddingNode()}
      >
        <Plus size={14} aria-hidden />
        {t('node.add')}
      </Button>
    )
  );
}
