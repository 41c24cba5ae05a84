import type { ToStreamPainter } from './StreamPainter.ts';
import { StreamPainter } from './StreamPainter.ts';

const painter = new StreamPainter();

self.onmessage = ({ data }: MessageEvent<ToStreamPainter>) => painter.receive(data);
