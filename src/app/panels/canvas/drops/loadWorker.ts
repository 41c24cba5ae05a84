import type { ToLoadPainter } from './LoadPainter.ts';
import { LoadPainter } from './LoadPainter.ts';

const painter = new LoadPainter();

self.onmessage = ({ data }: MessageEvent<ToLoadPainter>) => painter.receive(data);
