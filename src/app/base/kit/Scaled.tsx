import type { ReactNode } from 'react';
import type { Size } from './geometry.ts';

/** Scales a drawing of a known size to fit a box, and centers it there. */
export function Scaled({ size, box, children }: { size: Size; box: Size; children: ReactNode }) {
  const { width, height } = size;
  const scale = Math.min(box.width / width, box.height / height);
  const [left, top] = [(box.width - width * scale) / 2, (box.height - height * scale) / 2];
  return (
    <div style={{ position: 'relative', width: box.width, height: box.height }}>
      <div
        style={{
          position: 'absolute',
          left,
          top,
          width,
          height,
          scale: String(scale),
          transformOrigin: '0 0',
        }}
      >
        {children}
      </div>
    </div>
  );
}
