import { type ComponentProps, useMemo } from 'react';
import { useLeftovers } from '../../../base/stores/leftoverStore.ts';
import { useMatches } from '../../../base/stores/matchStore.ts';
import { useDraftCode } from '../draft/useDraftCode.ts';
import { FrameView } from './FrameView.tsx';

/** A frame with what the editor points out. A move of the caret lays nothing out. */
export function LiveFrame(props: Omit<ComponentProps<typeof FrameView>, 'marked'>) {
  const { sheet } = props.frame;
  const { object, parts } = useMatches();
  const leftovers = useLeftovers();
  const code = useDraftCode(object !== '' || parts.length + leftovers.length > 0);
  const marked = useMemo(
    () => code?.withEditorMarks(sheet, { object, parts, leftovers }),
    [code, sheet, object, parts, leftovers],
  );
  return <FrameView {...props} marked={marked} />;
}
