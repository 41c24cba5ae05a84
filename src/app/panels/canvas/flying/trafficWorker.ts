import type { ToPainter } from './ToPainter.ts';
import { TrafficPainter } from './TrafficPainter.ts';

const painter = new TrafficPainter();

self.onmessage = ({ data }: MessageEvent<ToPainter>) => painter.hear(data);
