import { Plus } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Layout } from '../../base/graph/layout.ts';
import { hasLowBand } from '../../base/graph/layout.ts';
import { Button } from '../../base/kit/Button.tsx';
import type { Rect } from '../../base/kit/geometry.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { startAddingNode } from '../../base/stores/nodeEditorStore.ts';
import { can } from '../../base/stores/permissions.ts';

const HEIGHT = 24;

/** Returns the button's place: at the foot of the workers' gutter, or after their title. A low band has none. */
export function addNodePlace(layout: Layout): Rect | undefined {
  const { x, y, h } = layout.bands.workers;
  if (!can('change') || h === 0) return undefined;
  if (layout.narrow) return { x: 150, y, w: 96, h: HEIGHT };
  if (hasLowBand(layout)) return undefined;
  return { x: x + layout.gutter / 6 - 11, y: y + h - HEIGHT - 4, w: 92, h: HEIGHT };
}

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
