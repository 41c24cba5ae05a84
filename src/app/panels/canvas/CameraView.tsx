import type { ReactFlowProps } from '@xyflow/react';
import { ReactFlow } from '@xyflow/react';
import '@xyflow/react/base.css';
import { LOW_WINDOW, useMedia } from '../../base/kit/useMedia.ts';
import './canvas.css';
import type { Camera } from './useCamera.ts';

/** What a view needs of its camera. A presentation's camera does not follow the visitor's moves. */
export type ViewCamera = Pick<Camera, 'start' | 'setFlow'> & Partial<Camera>;

/** A picture that is dragged and zoomed. React Flow does nothing else: no selection, and no keys. */
export function CameraView({ camera, ...rest }: { camera: ViewCamera } & ReactFlowProps) {
  const { start, setFlow, onMove, onMoveEnd } = camera;
  const pageScrolls = useMedia(LOW_WINDOW);
  if (!start) return null;
  return (
    <ReactFlow
      defaultViewport={start}
      minZoom={0.05}
      maxZoom={3}
      nodesDraggable={false}
      nodesConnectable={false}
      nodesFocusable={false}
      elementsSelectable={false}
      disableKeyboardA11y
      preventScrolling={!pageScrolls}
      zoomOnDoubleClick={false}
      deleteKeyCode={null}
      selectionKeyCode={null}
      multiSelectionKeyCode={null}
      panActivationKeyCode={null}
      proOptions={{ hideAttribution: true }}
      onInit={setFlow}
      {...(onMove && onMoveEnd && { onMove, onMoveEnd })}
      {...rest}
    />
  );
}
