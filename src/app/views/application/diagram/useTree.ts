import { type ComponentProps, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { select, useView } from '../../../base/stores/viewStore.ts';
import { seek, useDiagram } from './diagramStore.ts';
import type { Spot, Walked } from './moves.ts';
import { click, elementAt, pressKey, spotOf } from './presses.ts';

const same = (next: Spot | undefined) => (old: Spot | undefined) =>
  old?.id === next?.id && old?.frame === next?.frame ? old : next;

/** Follows the pointer and the keyboard in a drawing. `watch` has the attributes for its tree. */
export function useAttention() {
  const [hovered, setHovered] = useState<Spot>();
  const [current, setCurrent] = useState<Spot>();
  const [hasFocus, setHasFocus] = useState(false);
  const watch: ComponentProps<'div'> = {
    onPointerOver: (e) =>
      setHovered(same(e.pointerType === 'touch' ? undefined : spotOf(e.target))),
    onPointerLeave: () => setHovered(undefined),
    onFocus(e) {
      setCurrent(same(spotOf(e.target)));
      setHasFocus(true);
    },
    onBlur: (e) => setHasFocus(e.currentTarget.contains(e.relatedTarget)),
  };
  return { hovered, current, focused: hasFocus ? current : undefined, watch };
}

/** Returns the attributes of a drawing's tree, which is one Tab stop. `spotFor` says where an object is drawn. */
export function useTree(
  walked: Walked,
  { focused, watch }: ReturnType<typeof useAttention>,
  spotFor: (key: string) => Spot | undefined,
): ComponentProps<'div'> {
  const { t } = useTranslation('diagram');
  const [root, setRoot] = useState<HTMLElement | null>(null);
  const sought = useDiagram((s) => s.sought);
  const isSelected = useView((s) => s.selected !== '');
  useEscape(focused && isSelected && (() => select('')), 'view');
  useEffect(() => {
    const spot = root && sought !== '' && spotFor(sought);
    if (!spot) return;
    elementAt(root, spot)?.focus();
    seek('');
  });
  // Moving into or out of the camera replaces every element.
  useEffect(() => {
    if (root && focused && root.ownerDocument.activeElement === root.ownerDocument.body)
      elementAt(root, focused)?.focus();
  }, [root, focused]);
  return {
    ...watch,
    ref: setRoot,
    role: 'tree',
    tabIndex: -1,
    'aria-label': t('name'),
    onClick: (e) => click(e, walked),
    onKeyDown: (e) => pressKey(e, walked),
  };
}
