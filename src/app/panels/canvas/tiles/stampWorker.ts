import { setColours } from '../../../base/kit/colours.ts';
import { Stamper } from './Stamper.ts';
import type { ToStamper } from './ToStamper.ts';

const stamper = new Stamper();
let g: OffscreenCanvasRenderingContext2D;

self.onmessage = ({ data: m }: MessageEvent<ToStamper>) => {
  if (m.say === 'canvas') g = m.canvas.getContext('2d')!;
  else if (m.say === 'stamps') stamper.stamp(g, m.stamps);
  else {
    setColours(m.colours);
    g.canvas.width = m.sheet.width;
    g.canvas.height = m.sheet.height;
    stamper.begin(g, m.sheet);
    // The drawing reaches the screen one frame after the one it is drawn for.
    requestAnimationFrame(() => requestAnimationFrame(() => self.postMessage(m.n)));
  }
};
